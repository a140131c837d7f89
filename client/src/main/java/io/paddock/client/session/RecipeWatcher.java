package io.paddock.client.session;

import io.paddock.client.WatchEvent;
import io.paddock.client.Watcher;

/** Marks a watcher as one of a recipe, which the queue of the recipes' steps notifies. */
record RecipeWatcher(Watcher watcher) implements Watcher {
    @Override
    public void onEvent(WatchEvent event) {
        watcher.onEvent(event);
    }
}

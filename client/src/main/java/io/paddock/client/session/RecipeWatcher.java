package io.paddock.client.session;

import io.paddock.client.WatchEvent;
import io.paddock.client.Watcher;

/** Marks a watcher as belonging to a recipe, so that it is notified in the queue that runs the recipes' steps. */
record RecipeWatcher(Watcher watcher) implements Watcher {
    @Override
    public void onEvent(WatchEvent event) {
        watcher.onEvent(event);
    }
}

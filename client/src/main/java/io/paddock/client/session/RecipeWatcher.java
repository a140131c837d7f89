package io.paddock.client.session;

import io.paddock.client.WatchEvent;
import io.paddock.client.Watcher;

/**
 * Marks a watcher as belonging to a recipe, such as a lock. It is then notified in the recipes' internal callback queue, where the
 * application's callbacks cannot delay it.
 */
record RecipeWatcher(Watcher watcher) implements Watcher {
    @Override
    public void onEvent(WatchEvent event) {
        watcher.onEvent(event);
    }
}

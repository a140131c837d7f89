package io.paddock.client.session;

import io.paddock.client.SessionListener;
import io.paddock.client.SessionState;

/**
 * Marks a session listener as belonging to a recipe, such as a lock. It is then notified in the recipes' internal callback queue, where the
 * application's callbacks cannot delay it.
 */
record RecipeListener(SessionListener listener) implements SessionListener {
    @Override
    public void onSession(SessionState state) {
        listener.onSession(state);
    }
}

package io.paddock.client.session;

import io.paddock.client.SessionListener;
import io.paddock.client.SessionState;

/** Marks a session listener as belonging to a recipe, so that it is notified in the queue that runs the recipes' steps. */
record RecipeListener(SessionListener listener) implements SessionListener {
    @Override
    public void onSession(SessionState state) {
        listener.onSession(state);
    }
}

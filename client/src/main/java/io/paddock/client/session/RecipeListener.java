package io.paddock.client.session;

import io.paddock.client.SessionListener;
import io.paddock.client.SessionState;

/** Marks a session listener as one of a recipe, which the queue of the recipes' steps notifies. */
record RecipeListener(SessionListener listener) implements SessionListener {
    @Override
    public void onSession(SessionState state) {
        listener.onSession(state);
    }
}

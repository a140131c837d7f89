package io.paddock.client.recipes.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.compound.Timers;
import io.paddock.client.support.RecipeSupport;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class NotifierTest {

    @Test
    void theTimerOfADeliveredLossRunsNoLaterNotification() {
        Deque<Runnable> callbacks = new ArrayDeque<>();
        Notifier notifier = new Notifier((Client) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Client.class, RecipeSupport.class},
                (proxy, callBack, arguments) -> callbacks.add((Runnable) arguments[0])));
        notifier.postLoss(() -> {});
        callbacks.remove().run();
        CompletableFuture<Thread> later = new CompletableFuture<>();
        notifier.post(() -> later.complete(Thread.currentThread()));
        CompletableFuture<Void> pastTheTimer = new CompletableFuture<>();
        Timers.after(300, () -> pastTheTimer.complete(null));
        pastTheTimer.join();
        callbacks.remove().run();
        assertThat(later).isCompletedWithValue(Thread.currentThread());
    }
}

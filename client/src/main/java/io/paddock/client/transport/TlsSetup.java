package io.paddock.client.transport;

import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.ImmediateExecutor;
import io.paddock.common.DaemonThreads;
import io.paddock.common.tls.FileState;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsProblem;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds TLS to each new connection, with the current contents of the key store and the trust store. Owned by the I/O thread. */
public final class TlsSetup implements ChannelSetup {

    private static final Logger LOG = LoggerFactory.getLogger(TlsSetup.class);

    private TlsContext context;
    private List<FileState> files;
    private final Executor handshakeExecutor;

    public TlsSetup(TlsContext context) {
        this.context = context;
        files = FileState.of(context.settings().files());
        handshakeExecutor = context.settings().asksOthers() ? newBlockingExecutor() : ImmediateExecutor.INSTANCE;
    }

    /**
     * Creates the executor for certificate checks that use the network (revocation checks, reverse DNS). The I/O thread must not wait for
     * them.
     */
    private static Executor newBlockingExecutor() {
        ThreadPoolExecutor thread = new ThreadPoolExecutor(
                1,
                1,
                1,
                TimeUnit.NANOSECONDS, // Nothing closes this pool, so an idle thread must exit at once.
                new LinkedBlockingQueue<>(),
                new DaemonThreads().named("paddock-client-tls"));
        thread.allowCoreThreadTimeOut(true);
        return thread;
    }

    @Override
    public void install(ChannelPipeline pipeline, String host, int port) {
        refresh();
        pipeline.addLast(new SslHandler(context.clientEngine(host, port), handshakeExecutor), new TlsHandshake());
    }

    /** Returns a setup that installs {@code first}, such as a proxy, and then TLS, unless {@code first} has its own TLS. */
    public ChannelSetup after(ChannelSetup first) {
        return (pipeline, host, port) -> {
            first.install(pipeline, host, port);
            if (pipeline.get(SslHandler.class) == null) {
                install(pipeline, host, port);
            }
        };
    }

    /** Reloads the stores if their files have changed and can be read. */
    private void refresh() {
        List<FileState> now = FileState.of(context.settings().files());
        if (!now.equals(files)) {
            try {
                context = TlsContext.load(context.settings());
                files = now;
            } catch (TlsProblem problem) {
                LOG.warn("Cannot load the changed TLS files; still using the previous ones: {}", problem.getMessage());
            }
        }
    }
}

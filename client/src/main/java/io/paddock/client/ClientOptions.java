package io.paddock.client;

import io.paddock.client.transport.ChannelSetup;
import io.paddock.client.transport.ClientLoop;
import io.paddock.common.Acl;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * The settings that {@link ClientBuilder} has collected. Immutable.
 *
 * <p>A new component changes the canonical constructor. Keep the previous constructor, because compiled programs call it.
 *
 * @param callbackExecutor null for the shared pool
 * @param resumed null for a new session
 * @param loop null for the shared one
 * @param sasl null for none
 * @param defaultAcl null for none; see {@link ClientBuilder#defaultAcl(Function)}
 * @param retryPolicy null for none
 * @param writesTracked see {@link ClientBuilder#trackWrites}
 */
public record ClientOptions(
        ConnectString connectString,
        Duration sessionTimeout,
        Duration connectionWait,
        boolean readOnlyAllowed,
        boolean renewed,
        Executor callbackExecutor,
        List<SessionListener> listeners,
        List<ClientBuilder.Credential> credentials,
        SessionInfo resumed,
        int outstandingMax,
        int requestBytesMax,
        int replyBytesMax,
        ClientLoop loop,
        ChannelSetup channelSetup,
        SaslLogin sasl,
        List<RequestListener> requestListeners,
        Function<String, List<Acl>> defaultAcl,
        RetryPolicy retryPolicy,
        boolean writesTracked) {

    /** Options with tracked writes. */
    public ClientOptions(
            ConnectString connectString,
            Duration sessionTimeout,
            Duration connectionWait,
            boolean readOnlyAllowed,
            boolean renewed,
            Executor callbackExecutor,
            List<SessionListener> listeners,
            List<ClientBuilder.Credential> credentials,
            SessionInfo resumed,
            int outstandingMax,
            int requestBytesMax,
            int replyBytesMax,
            ClientLoop loop,
            ChannelSetup channelSetup,
            SaslLogin sasl,
            List<RequestListener> requestListeners,
            Function<String, List<Acl>> defaultAcl,
            RetryPolicy retryPolicy) {
        this(
                connectString,
                sessionTimeout,
                connectionWait,
                readOnlyAllowed,
                renewed,
                callbackExecutor,
                listeners,
                credentials,
                resumed,
                outstandingMax,
                requestBytesMax,
                replyBytesMax,
                loop,
                channelSetup,
                sasl,
                requestListeners,
                defaultAcl,
                retryPolicy,
                true);
    }

    /** Options without a retry policy. */
    public ClientOptions(
            ConnectString connectString,
            Duration sessionTimeout,
            Duration connectionWait,
            boolean readOnlyAllowed,
            boolean renewed,
            Executor callbackExecutor,
            List<SessionListener> listeners,
            List<ClientBuilder.Credential> credentials,
            SessionInfo resumed,
            int outstandingMax,
            int requestBytesMax,
            int replyBytesMax,
            ClientLoop loop,
            ChannelSetup channelSetup,
            SaslLogin sasl,
            List<RequestListener> requestListeners,
            Function<String, List<Acl>> defaultAcl) {
        this(
                connectString,
                sessionTimeout,
                connectionWait,
                readOnlyAllowed,
                renewed,
                callbackExecutor,
                listeners,
                credentials,
                resumed,
                outstandingMax,
                requestBytesMax,
                replyBytesMax,
                loop,
                channelSetup,
                sasl,
                requestListeners,
                defaultAcl,
                null);
    }

    /** Options without a default ACL and a retry policy. */
    public ClientOptions(
            ConnectString connectString,
            Duration sessionTimeout,
            Duration connectionWait,
            boolean readOnlyAllowed,
            boolean renewed,
            Executor callbackExecutor,
            List<SessionListener> listeners,
            List<ClientBuilder.Credential> credentials,
            SessionInfo resumed,
            int outstandingMax,
            int requestBytesMax,
            int replyBytesMax,
            ClientLoop loop,
            ChannelSetup channelSetup,
            SaslLogin sasl,
            List<RequestListener> requestListeners) {
        this(
                connectString,
                sessionTimeout,
                connectionWait,
                readOnlyAllowed,
                renewed,
                callbackExecutor,
                listeners,
                credentials,
                resumed,
                outstandingMax,
                requestBytesMax,
                replyBytesMax,
                loop,
                channelSetup,
                sasl,
                requestListeners,
                null,
                null);
    }

    /** Options without SASL, request listeners and a default ACL. */
    public ClientOptions(
            ConnectString connectString,
            Duration sessionTimeout,
            Duration connectionWait,
            boolean readOnlyAllowed,
            boolean renewed,
            Executor callbackExecutor,
            List<SessionListener> listeners,
            List<ClientBuilder.Credential> credentials,
            SessionInfo resumed,
            int outstandingMax,
            int requestBytesMax,
            int replyBytesMax,
            ClientLoop loop,
            ChannelSetup channelSetup) {
        this(
                connectString,
                sessionTimeout,
                connectionWait,
                readOnlyAllowed,
                renewed,
                callbackExecutor,
                listeners,
                credentials,
                resumed,
                outstandingMax,
                requestBytesMax,
                replyBytesMax,
                loop,
                channelSetup,
                null,
                List.of());
    }
}

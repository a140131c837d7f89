package io.paddock.server.admin;

import io.paddock.common.OpCode;
import io.paddock.common.login.SaslInitiator;
import io.paddock.common.protocol.AdminRequest;
import io.paddock.common.protocol.Auth;
import io.paddock.common.protocol.Sasl;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.admin.key.AdminKey;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import javax.net.ssl.SSLSocket;

/**
 * The client side of one {@link AdminRequest}, which runs an AdminServer command over the client port. After {@link #send}, this stream
 * reads the response body. Its methods block. Used by one thread.
 */
public final class AdminConnection extends InputStream {

    private static final int CONNECT_MS_MAX = 5_000;

    private Socket socket = new Socket(Proxy.NO_PROXY);
    private AdminRequest.Page page = new AdminRequest.Page(HttpURLConnection.HTTP_OK, false, null);
    private int position;

    /**
     * Opens the connection. The caller must call {@link #close} even if this method fails.
     *
     * @param tls null for plaintext
     * @param readTimeoutMs the read timeout for each part of a response
     */
    public void connect(InetSocketAddress server, TlsContext tls, int readTimeoutMs) throws IOException {
        socket.connect(server, Math.min(CONNECT_MS_MAX, readTimeoutMs));
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(readTimeoutMs);
        if (tls != null) {
            SSLSocket secure = (SSLSocket) tls.sslContext()
                    .getSocketFactory()
                    .createSocket(socket, server.getHostString(), server.getPort(), true);
            secure.setSSLParameters(
                    tls.clientEngine(server.getHostString(), server.getPort()).getSSLParameters());
            socket = secure;
        }
        socket.getOutputStream()
                .write(new WireOutput().int32(AdminRequest.PREFIX).toByteArray());
    }

    /** Authenticates with SASL. A server without SASL sends no token, and the connection then continues with its other identities. */
    public void authenticate(SaslInitiator sasl, byte[] firstToken) throws IOException {
        byte[] token = firstToken;
        while (token != null && exchange(OpCode.SASL.code(), new Sasl(token)::write)) {
            token = sasl.isComplete() || page.bytes() == null ? null : sasl.answer(page.bytes());
        }
    }

    public void authenticate(String scheme, byte[] credentials) throws IOException {
        exchange(OpCode.AUTH.code(), new Auth(0, scheme, credentials)::write);
    }

    /**
     * Sends the request and returns the HTTP status. If authentication has failed, this method sends nothing, and returns the status of the
     * failed authentication.
     */
    public int send(AdminRequest request) throws IOException {
        exchange(AdminRequest.OPCODE, request::write);
        return page.status();
    }

    /** Like {@link #send}, for the server's own user. The key takes the place of all other authentication. */
    public int sendSigned(AdminRequest request, AdminKey key) throws IOException {
        if (exchange(AdminRequest.CHALLENGE_OPCODE, out -> {})) {
            String challenge = page.bytes() == null ? "" : new String(page.bytes(), StandardCharsets.US_ASCII);
            String signature = key.sign(challenge, (InetSocketAddress) socket.getRemoteSocketAddress(), request);
            exchange(AdminRequest.SIGNED_OPCODE, out -> {
                request.write(out);
                out.string(signature);
            });
        }
        return page.status();
    }

    private boolean exchange(int type, Consumer<WireOutput> body) throws IOException {
        if (page.status() == HttpURLConnection.HTTP_OK) {
            WireOutput out = new WireOutput().int32(0).int32(type);
            body.accept(out);
            out.setInt32(0, out.size() - Integer.BYTES);
            socket.getOutputStream().write(out.toByteArray());
            readPage();
        }
        return page.status() == HttpURLConnection.HTTP_OK;
    }

    private void readPage() throws IOException {
        InputStream in = socket.getInputStream();
        try {
            int length = new WireInput(in.readNBytes(Integer.BYTES)).int32();
            if (length < 0 || length > AdminRequest.FRAME_BYTES_MAX) {
                throw new IOException("the response has the invalid length " + length);
            }
            page = AdminRequest.Page.read(new WireInput(in.readNBytes(length)));
            position = 0;
        } catch (MalformedRecord truncated) {
            throw new IOException("the server closed the connection early; see its log", truncated);
        }
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        while (page.bytes() == null || position == page.bytes().length) {
            if (!page.more()) {
                return -1;
            }
            readPage();
        }
        int count = Math.min(length, page.bytes().length - position);
        System.arraycopy(page.bytes(), position, to, offset, count);
        position += count;
        return count;
    }

    @Override
    public int read() throws IOException {
        byte[] singleByte = new byte[1];
        return read(singleByte, 0, 1) < 0 ? -1 : singleByte[0] & 0xff;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

package io.massifdb.simulation;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.pgwire.ConnectionHost;
import io.massifdb.pgwire.FrontendDecoder;
import io.massifdb.pgwire.FrontendMessage;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.PgConnection;
import io.massifdb.pgwire.SessionPort;
import io.massifdb.pgwire.StreamingClient;
import io.massifdb.pgwire.auth.Authentication;
import io.massifdb.pgwire.auth.Authenticator;
import io.massifdb.server.node.Node;
import io.massifdb.sqlengine.session.Session;
import io.massifdb.sqlengine.session.services.ChangeStreams;
import io.massifdb.sqlengine.state.activity.LocalBackends;
import io.massifdb.testkit.SeededRandom;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The server's end of a client connection: the production protocol and session, no socket.
final class ServerConnection implements ConnectionHost {
  private final SimulatedSocket socket;
  private final SeededRandom random;
  private final Supplier<@Nullable Node> node;
  private final FrontendDecoder decoder = new FrontendDecoder();
  private final PgConnection protocol;
  private Runnable unregister = () -> {};

  ServerConnection(SimulatedSocket socket, SeededRandom random, Supplier<@Nullable Node> node) {
    this.socket = socket;
    this.random = random;
    this.node = node;
    this.protocol = new PgConnection(this, decoder, new MessageWriter(socket::reply));
  }

  /// The connection's thread.
  void run() {
    try {
      byte[] bytes = socket.take();
      while (bytes.length > 0) {
        decoder.feed(ByteBuffer.wrap(bytes));
        if (protocol.process() == PgConnection.Next.CLOSE) {
          break;
        }
        bytes = socket.take();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      protocol.close();
      unregister.run();
      socket.endFromServer();
    }
  }

  /// The client as a change stream sees it.
  private final class Streaming implements StreamingClient {
    @Override
    public @Nullable FrontendMessage poll() {
      byte[] bytes = socket.poll();
      for (; bytes != null && bytes.length > 0; bytes = socket.poll()) {
        decoder.feed(ByteBuffer.wrap(bytes));
      }
      FrontendMessage message = decoder.next();
      if (message == null && bytes != null) {
        throw new SqlException(SqlState.CONNECTION_FAILURE, "the client is gone");
      }
      return message;
    }

    @Override
    public boolean isWritable() {
      return true;
    }

    @Override
    public void disconnect() {
      socket.reset();
    }
  }

  @Override
  public boolean offersTls() {
    return false;
  }

  @Override
  public boolean trustsAllUsers() {
    return true;
  }

  @Override
  public Authenticator authenticator() {
    throw new AssertionError("simulated clients are trusted");
  }

  @Override
  public void loginFailed(Map<String, String> parameters, SqlException error) {}

  @Override
  public void statementFailed(SqlException error) {}

  @Override
  public byte[] random(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }

  @Override
  public SessionPort open(
      Map<String, String> parameters, Authentication authentication, MessageWriter writer) {
    Node running = node.get();
    if (running == null) {
      throw new SqlException(
          SqlState.CANNOT_CONNECT_NOW, "the cluster is not initialised or still starting");
    }
    LocalBackends backends = running.backends().local();
    int processId = backends.newProcessId();
    Session session =
        new Session(
            running.services(),
            writer,
            processId,
            random.nextInt(1 << 30),
            parameters,
            authentication);
    if (ChangeStreams.areAskedFor(parameters)) {
      session.replicateTo(new Streaming());
    }
    backends.add(new SimulatedBackend(session, socket));
    unregister = () -> backends.remove(processId);
    return session;
  }

  @Override
  public void cancel(int process, int secretKey) {}
}

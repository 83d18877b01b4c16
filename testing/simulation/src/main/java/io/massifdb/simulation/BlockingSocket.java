package io.massifdb.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketImpl;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// The client's end of a [SimulatedSocket] as a socket of the JDK, so that a real driver can run on
/// a thread of the simulation. It is connected from the start, and its reads never time out.
final class BlockingSocket extends Socket {
  private static final byte[] END = {};
  private static final int BUFFER_BYTES = 64 << 10;

  private final BlockingQueue<byte[]> inbox = new LinkedBlockingQueue<>();
  private final SimulatedSocket socket;
  private final InputStream input = new Input();
  private final OutputStream output = new Output();
  private boolean closed;

  BlockingSocket(SimulatedSqlPort port) throws SocketException {
    // Without an implementation, no inherited method can open a socket of the machine.
    super((SocketImpl) null);
    socket =
        port.accept(
            new SimulatedSocket.Receiver() {
              @Override
              public void received(byte[] bytes) {
                if (bytes.length > 0) {
                  inbox.add(bytes);
                }
              }

              @Override
              public void closed() {
                inbox.add(END);
              }
            });
  }

  private final class Input extends InputStream {
    private ByteBuffer unread = ByteBuffer.allocate(0);
    private boolean ended;

    @Override
    public int read() throws IOException {
      return hasMore() ? unread.get() & 0xFF : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      if (length > 0 && !hasMore()) {
        return -1;
      }
      int count = Math.min(length, unread.remaining());
      unread.get(into, offset, count);
      return count;
    }

    private boolean hasMore() throws InterruptedIOException {
      if (!ended && !unread.hasRemaining()) {
        try {
          unread = ByteBuffer.wrap(inbox.take());
        } catch (InterruptedException _) {
          Thread.currentThread().interrupt();
          throw new InterruptedIOException();
        }
        ended = !unread.hasRemaining();
      }
      return !ended;
    }

    @Override
    public int available() {
      return unread.remaining();
    }
  }

  private final class Output extends OutputStream {
    @Override
    public void write(int value) {
      socket.send(new byte[] {(byte) value});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      // The server takes an empty piece for the end of the connection.
      if (length > 0) {
        socket.send(Arrays.copyOfRange(bytes, offset, offset + length));
      }
    }
  }

  @Override
  public InputStream getInputStream() {
    return input;
  }

  @Override
  public OutputStream getOutputStream() {
    return output;
  }

  @Override
  public boolean isConnected() {
    return true;
  }

  @Override
  public boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
    socket.close();
    inbox.add(END);
  }

  @Override
  public int getSendBufferSize() {
    return BUFFER_BYTES;
  }

  @Override
  public int getReceiveBufferSize() {
    return BUFFER_BYTES;
  }

  @Override
  public void setTcpNoDelay(boolean on) {}

  @Override
  public boolean getTcpNoDelay() {
    return true;
  }

  @Override
  public void setKeepAlive(boolean on) {}

  @Override
  public boolean getKeepAlive() {
    return false;
  }

  @Override
  public void setSoTimeout(int millis) {}

  @Override
  public int getSoTimeout() {
    return 0;
  }
}

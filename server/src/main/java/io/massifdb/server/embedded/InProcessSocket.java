package io.massifdb.server.embedded;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.util.Objects;

/// The client's end of an [InProcessChannel], in the form that PgJDBC takes. It overrides the TCP
/// options because the inherited methods would open a real socket.
@SuppressWarnings("UnsynchronizedOverridesSynchronized") // The pipes have their own locks
final class InProcessSocket extends Socket {
  private final InProcessChannel channel;
  private volatile int timeoutMillis;

  InProcessSocket(InProcessChannel channel) {
    super(Proxy.NO_PROXY);
    this.channel = channel;
  }

  @Override
  public InputStream getInputStream() {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
      }

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, into.length);
        if (isClosed()) {
          throw new SocketException("Socket closed");
        }
        return length == 0 ? 0 : channel.clientRead(into, offset, length, timeoutMillis);
      }

      @Override
      public int available() {
        return channel.clientAvailable();
      }

      @Override
      public void close() throws IOException {
        InProcessSocket.this.close();
      }
    };
  }

  @Override
  public OutputStream getOutputStream() {
    return new OutputStream() {
      @Override
      public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        channel.clientWrite(bytes, offset, length);
      }

      @Override
      public void close() throws IOException {
        InProcessSocket.this.close();
      }
    };
  }

  @Override
  public boolean isConnected() {
    return true;
  }

  @Override
  public void setSoTimeout(int millis) {
    timeoutMillis = millis;
  }

  @Override
  public int getSoTimeout() {
    return timeoutMillis;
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
  public void setSendBufferSize(int bytes) {}

  @Override
  public int getSendBufferSize() {
    return InProcessChannel.CHUNK_BYTES;
  }

  @Override
  public void setReceiveBufferSize(int bytes) {}

  @Override
  public int getReceiveBufferSize() {
    return InProcessChannel.BUFFER_BYTES;
  }

  @Override
  public void close() throws IOException {
    super.close();
    channel.clientClose();
  }
}

package io.massifdb.distribution.xa;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/// Passes all calls on, but says "stopped" and waits for ever before one of them.
///
/// @param step "prepare" or "commit"
/// @param callsLeft counts the calls of that step, over all resources of a transaction
record StoppingResource(XAResource resource, String step, AtomicInteger callsLeft)
    implements XAResource {
  private void before(String call) {
    if (call.equals(step) && callsLeft.decrementAndGet() == 0) {
      System.out.println("stopped");
      new CompletableFuture<Void>().join();
    }
  }

  @Override
  public int prepare(Xid xid) throws XAException {
    before("prepare");
    return resource.prepare(xid);
  }

  @Override
  public void commit(Xid xid, boolean onePhase) throws XAException {
    before("commit");
    resource.commit(xid, onePhase);
  }

  @Override
  public void start(Xid xid, int flags) throws XAException {
    resource.start(xid, flags);
  }

  @Override
  public void end(Xid xid, int flags) throws XAException {
    resource.end(xid, flags);
  }

  @Override
  public void rollback(Xid xid) throws XAException {
    resource.rollback(xid);
  }

  @Override
  public void forget(Xid xid) throws XAException {
    resource.forget(xid);
  }

  @Override
  public Xid[] recover(int flags) throws XAException {
    return resource.recover(flags);
  }

  @Override
  public boolean isSameRM(XAResource other) {
    return equals(other);
  }

  @Override
  public int getTransactionTimeout() throws XAException {
    return resource.getTransactionTimeout();
  }

  @Override
  public boolean setTransactionTimeout(int seconds) throws XAException {
    return resource.setTransactionTimeout(seconds);
  }
}

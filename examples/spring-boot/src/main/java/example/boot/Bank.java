package example.boot;

import java.util.UUID;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Bank {
  private final Accounts accounts;

  Bank(Accounts accounts) {
    this.accounts = accounts;
  }

  public UUID open(String owner, long balance) {
    return accounts.save(new Account(owner, balance)).getId();
  }

  /// Spring puts the retry around the transaction, so it also sees a failure of the commit.
  @Retryable(predicate = LostConflict.class, maxRetries = 9, delay = 10, jitter = 5, multiplier = 2)
  @Transactional
  public void transfer(UUID from, UUID to, long amount) {
    accounts.findById(from).orElseThrow().add(-amount);
    accounts.findById(to).orElseThrow().add(amount);
  }

  public long balance(UUID account) {
    return accounts.findById(account).orElseThrow().getBalance();
  }
}

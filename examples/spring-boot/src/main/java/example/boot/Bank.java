package example.boot;

import java.util.UUID;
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

  /// Throws `ConcurrencyFailureException` if a rival has changed one of the balances.
  @Transactional
  public void transfer(UUID from, UUID to, long amount) {
    accounts.findById(from).orElseThrow().add(-amount);
    accounts.findById(to).orElseThrow().add(amount);
  }

  public long balance(UUID account) {
    return accounts.findById(account).orElseThrow().getBalance();
  }
}

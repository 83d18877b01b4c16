package example.boot;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.util.UUID;

@Entity
public class Account {
  // Random keys spread over ranges, and unlike those of a sequence they survive a replay.
  @Id @GeneratedValue private UUID id;
  private String owner;
  private long balance;

  protected Account() {}

  public Account(String owner, long balance) {
    this.owner = owner;
    this.balance = balance;
  }

  public UUID getId() {
    return id;
  }

  public String getOwner() {
    return owner;
  }

  public long getBalance() {
    return balance;
  }

  void add(long amount) {
    balance += amount;
  }
}

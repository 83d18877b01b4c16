package example.boot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;

/// A test slice uses the embedded URL as it is, and rolls each test back.
@DataJpaTest
class AccountsTest {
  @Test
  void findsAnOwnersAccounts(@Autowired Accounts accounts) {
    accounts.save(new Account("Cleo", 5));
    accounts.save(new Account("Dan", 7));
    assertThat(accounts.findByOwner("Cleo")).extracting(Account::getBalance).containsExactly(5L);
  }
}

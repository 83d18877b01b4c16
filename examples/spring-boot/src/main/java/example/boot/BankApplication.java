package example.boot;

import java.util.UUID;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.resilience.annotation.EnableResilientMethods;

/// Migrates the schema and makes one transfer.
@SpringBootApplication
@EnableResilientMethods
public class BankApplication {
  public static void main(String[] args) {
    try (ConfigurableApplicationContext context =
        SpringApplication.run(BankApplication.class, args)) {
      Bank bank = context.getBean(Bank.class);
      UUID ann = bank.open("Ann", 100);
      UUID bob = bank.open("Bob", 100);
      bank.transfer(ann, bob, 10);
      System.out.println("balances: " + bank.balance(ann) + ", " + bank.balance(bob));
    }
  }
}

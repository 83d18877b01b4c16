/// Transfers between accounts with plain JDBC and a HikariCP pool.
@NullMarked
package example.hikari;

import org.jspecify.annotations.NullMarked;

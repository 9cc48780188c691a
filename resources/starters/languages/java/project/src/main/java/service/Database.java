package service;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** The connection pool for PostgreSQL, which replaces a connection that has failed. */
final class Database {
  interface Work<T> {
    T run(Session session) throws SQLException;
  }

  interface RowMapper<T> {
    T map(ResultSet row) throws SQLException;
  }

  private final HikariDataSource pool;

  Database() {
    var config = new HikariConfig();
    config.setJdbcUrl(System.getenv("JDBC_DATABASE_URL"));
    config.setMinimumIdle(2);
    config.setMaximumPoolSize(10);
    config.setConnectionTimeout(5_000);
    config.addDataSourceProperty("connectTimeout", "5");
    config.addDataSourceProperty("socketTimeout", "10");
    pool = new HikariDataSource(config);
  }

  /** Commits when the work returns, or rolls back if it throws. */
  <T> T transaction(Work<T> work) throws SQLException {
    // When a connection returns to the pool, HikariCP rolls back whatever is uncommitted.
    try (Connection connection = pool.getConnection()) {
      connection.setAutoCommit(false);
      T result = work.run(new Session(connection));
      connection.commit();
      return result;
    }
  }

  /** Commits each statement of the work separately. */
  <T> T autocommit(Work<T> work) throws SQLException {
    try (Connection connection = pool.getConnection()) {
      return work.run(new Session(connection));
    }
  }

  /**
   * Runs statements such as {@code create table if not exists}, in one instance at a time. A larger
   * service would use a migration tool instead.
   */
  void migrate(String statements) throws SQLException {
    transaction(session -> {
      try (Statement statement = session.connection().createStatement()) {
        statement.execute("select pg_advisory_xact_lock(1)");
        return statement.execute(statements);
      }
    });
  }

  /** Runs statements on one connection. Each {@code ?} in a statement takes one parameter. */
  record Session(Connection connection) {
    /** Returns the number of changed rows. */
    int update(String sql, Object... parameters) throws SQLException {
      try (PreparedStatement statement = connection.prepareStatement(sql)) {
        bind(statement, parameters);
        return statement.executeUpdate();
      }
    }

    <T> List<T> query(String sql, RowMapper<T> mapper, Object... parameters) throws SQLException {
      try (PreparedStatement statement = connection.prepareStatement(sql)) {
        bind(statement, parameters);
        var results = new ArrayList<T>();
        try (ResultSet rows = statement.executeQuery()) {
          while (rows.next()) {
            results.add(mapper.map(rows));
          }
        }
        return results;
      }
    }

    private static void bind(PreparedStatement statement, Object[] parameters) throws SQLException {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
    }
  }
}

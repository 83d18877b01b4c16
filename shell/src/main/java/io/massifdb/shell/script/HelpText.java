package io.massifdb.shell.script;

/// The texts of `\?` and `help`.
public final class HelpText {
  public static final String COMMANDS =
      """
      General
        \\q  exit  quit         leave
        \\? [variables]         this text, or the variables that steer the shell
        \\h [STATEMENT]         the syntax of a statement, with examples; or a list
        \\errverbose            the last error with all its fields
        \\timing [on|off]       show how long statements take
        \\watch [SECONDS]       repeat the query until Ctrl-C

      Query buffer and results
        \\g [FILE] \\g |CMD       run the query, result to a file or program
        \\gx                    the same, one field a line
        \\gset [PREFIX]         keep the result's row in variables
        \\gexec                 run each value of the result as a statement
        \\p  \\r  \\e [FILE]       show, clear, edit the query
        \\w FILE  \\s [FILE]     write the query; show or write the history
        \\plan [QUERY]          EXPLAIN ANALYZE with bars of time

      Objects (S = with system objects, + = more)
        \\d[S+] [PATTERN]       tables, views, sequences; or describe what matches
        \\dt \\di \\dv \\dm \\ds     tables, indexes, views, materialized views, sequences
        \\dn \\du \\df \\dT \\dp     schemas, roles, functions, types, privileges
        \\l  \\sv VIEW  \\sf FUNC  databases, text of a view or function
        \\da \\do \\dO \\dF         aggregates, operators, collations, text search configurations
        \\dP \\dx                partitioned tables, extensions
        \\nodes  \\ranges [TABLE] nodes of the cluster, ranges of a table

      Format
        \\x [on|off|auto]       one field a line
        \\a  \\t  \\f SEP  \\H     unaligned, rows only, field separator, HTML
        \\pset [NAME [VALUE]]   format (table, unaligned, csv, tsv, json, jsonl, vertical,
                               markdown, html), null, border, expanded, footer, title, pager ...

      Input and output
        \\i FILE  \\ir FILE      run a file; the name relative to the present file
        \\o [FILE]              send results to a file or |CMD
        \\copy T FROM|TO 'FILE' copy rows between a file here and the server
        \\encoding [NAME]       the encoding of scripts, data files and output
        \\echo TEXT  \\qecho  \\warn

      Variables and conditions
        \\set [NAME [VALUE]]    :NAME, :'NAME' and :"NAME" stand for the value
        \\unset NAME  \\prompt [TEXT] NAME  \\getenv NAME VARIABLE
        \\if  \\elif  \\else  \\endif

      Connection and system
        \\c [DB [USER [HOST [PORT]]]]   connect elsewhere
        \\conninfo              where we are connected
        \\password [USER]       change a password; it is sent as a hash
        \\cd [DIR]  \\setenv VARIABLE [VALUE]
        \\! [COMMAND]           run a command of the operating system\
      """;

  public static final String VARIABLES =
      """
      Set with \\set NAME VALUE or -v NAME=VALUE
        AUTOCOMMIT          off: a transaction is begun before the first statement
        ECHO                none, errors, queries or all: what input is shown
        ECHO_HIDDEN         show the queries of backslash commands
        ON_ERROR_ROLLBACK   on or interactive: an error undoes only its statement
        ON_ERROR_STOP       a script ends at its first error
        PROGRESS            off: no status line for long statements
        QUIET               no command tags and confirmations
        SINGLELINE          the end of a line ends a statement
        SINGLESTEP          ask before each statement
        VERBOSITY           default, verbose, terse or sqlstate: how errors are shown

      Set by the shell
        ERROR, SQLSTATE, ROW_COUNT, LAST_ERROR_MESSAGE, LAST_ERROR_SQLSTATE
        DBNAME, USER, HOST, PORT, ENCODING, SHELL_EXIT_CODE\
      """;

  static final String INTRODUCTION =
      """
      This is massif sql, the shell of MassifDB. End a statement with a semicolon.
      Type  \\?  for the shell's commands
            \\h  for the syntax of SQL statements
            \\d  for the tables
            \\q  or exit to leave\
      """;

  private HelpText() {}
}

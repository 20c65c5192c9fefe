using System.Globalization;
using Google.Protobuf;
using Microkernel.Driver.V1;
using Microsoft.Data.Sqlite;

namespace Microkernel.Journal.Storage;

/// <summary>
/// The records of one day, or of a part of it, in one SQLite file. One process writes, any number read.
/// </summary>
internal sealed class DayFile : IDisposable
{
    private const string Schema = """
        PRAGMA journal_mode = WAL;
        PRAGMA synchronous = NORMAL;
        PRAGMA wal_autocheckpoint = 0;
        PRAGMA journal_size_limit = 1048576;
        CREATE TABLE IF NOT EXISTS records(
            key INTEGER PRIMARY KEY, node TEXT NOT NULL, words TEXT NOT NULL, content BLOB NOT NULL, details BLOB);
        CREATE TABLE IF NOT EXISTS subjects(word TEXT NOT NULL, key INTEGER NOT NULL, PRIMARY KEY(word, key)) WITHOUT ROWID;
        """;

    private readonly SqliteConnection _connection;

    private DayFile(string path, SqliteOpenMode mode)
    {
        HostSqlite.Use();
        _connection = new SqliteConnection(new SqliteConnectionStringBuilder
        {
            DataSource = path,
            Mode = mode,
            // A pool would hold on to files that are deleted.
            Pooling = false,
        }.ToString());
        try
        {
            _connection.Open();
            // In KiB: a journal that is asked now and then needs no more.
            Run("PRAGMA cache_size = -1000; PRAGMA busy_timeout = 5000;");
        }
        catch
        {
            _connection.Dispose();
            throw;
        }
    }

    /// <summary>Opens a file for writing, and makes it where it is missing.</summary>
    /// <exception cref="SqliteException">It is damaged, or the disk takes nothing.</exception>
    public static DayFile Write(string path)
    {
        var file = new DayFile(path, SqliteOpenMode.ReadWriteCreate);
        try
        {
            file.Run(Schema);
            return file;
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>Opens a file that is there to read in it, also while another process writes.</summary>
    /// <exception cref="SqliteException">It is damaged.</exception>
    public static DayFile Read(string path) => new(path, SqliteOpenMode.ReadOnly);

    /// <summary>Adds records, all or none; those that it has are passed over.</summary>
    public void Add(IReadOnlyList<JournalRecord> records)
    {
        using var transaction = _connection.BeginTransaction();
        using var record = Command(
            "INSERT OR IGNORE INTO records VALUES($key, $node, $words, $content, $details)",
            "$key", "$node", "$words", "$content", "$details");
        using var subject = Command("INSERT OR IGNORE INTO subjects VALUES($word, $key)", "$word", "$key");
        foreach (var one in records)
        {
            var key = RecordKey.Of(one.Sequence, one.Node);
            Set(record, key, one.Node, string.Join('\n', one.Subjects), one.Content.ToByteArray(),
                one.Details.IsEmpty ? DBNull.Value : TextCompression.Pack(one.Details.Span));
            if (record.ExecuteNonQuery() == 0)
            {
                continue;
            }

            foreach (var word in one.Subjects)
            {
                Set(subject, word, key);
                subject.ExecuteNonQuery();
            }
        }
        transaction.Commit();

        SqliteCommand Command(string text, params string[] names)
        {
            var command = _connection.CreateCommand();
            (command.CommandText, command.Transaction) = (text, transaction);
            foreach (var name in names)
            {
                command.Parameters.Add(new SqliteParameter { ParameterName = name });
            }

            return command;
        }
    }

    /// <summary>Brings all that was added to the disk itself; waits for nobody who reads.</summary>
    public void Checkpoint() => Run("PRAGMA wal_checkpoint(PASSIVE)");

    /// <summary>Reads one page of records.</summary>
    /// <param name="request">Which.</param>
    /// <param name="from">The lowest key.</param>
    /// <param name="to">One more than the highest key.</param>
    /// <param name="countMax">At most so many.</param>
    /// <param name="bytesMax">It ends after the record that reaches so many bytes.</param>
    public List<JournalRecord> Find(ReadRequest request, long from, long to, int countMax, int bytesMax)
    {
        if (!HasTables())
        {
            return [];
        }

        using var command = _connection.CreateCommand();
        command.CommandText = Query(request);
        command.Parameters.AddWithValue("$from", from);
        command.Parameters.AddWithValue("$to", to);
        command.Parameters.AddWithValue("$limit", countMax);
        if (request.Node.Length > 0)
        {
            command.Parameters.AddWithValue("$node", request.Node);
        }

        for (var i = 0; i < request.Subjects.Count; i++)
        {
            command.Parameters.AddWithValue(
                string.Create(CultureInfo.InvariantCulture, $"$word{i}"), request.Subjects[i]);
        }

        var found = new List<JournalRecord>();
        using var rows = command.ExecuteReader();
        for (var bytes = 0; bytes < bytesMax && rows.Read();)
        {
            var record = new JournalRecord
            {
                Sequence = RecordKey.SequenceOf(rows.GetInt64(0)),
                Node = rows.GetString(1),
                Subjects = { rows.GetString(2).Split('\n', StringSplitOptions.RemoveEmptyEntries) },
                Content = UnsafeByteOperations.UnsafeWrap((byte[])rows[3]),
            };
            if (!rows.IsDBNull(4))
            {
                record.Details = UnsafeByteOperations.UnsafeWrap(TextCompression.Unpack((byte[])rows[4]));
            }

            bytes += record.Content.Length + record.Details.Length;
            found.Add(record);
        }
        return found;
    }

    /// <summary>Reads what can still be read of a damaged file.</summary>
    public IEnumerable<JournalRecord> Rescue()
    {
        var seen = long.MinValue;
        // From the beginning up to the damage, then from the end back to it.
        foreach (var newestFirst in (bool[])[false, true])
        {
            foreach (var record in Walk(newestFirst))
            {
                var key = RecordKey.Of(record.Sequence, record.Node);
                if (newestFirst && key <= seen)
                {
                    yield break;
                }

                if (!newestFirst)
                {
                    seen = key;
                }

                yield return record;
            }
        }
    }

    public void Dispose() => _connection.Dispose();

    /// <summary>
    /// A loss of power right after a file was made leaves it empty, or with one table of two; so is a new one for a
    /// moment.
    /// </summary>
    private bool HasTables()
    {
        using var command = _connection.CreateCommand();
        command.CommandText = "SELECT count(*) FROM sqlite_master WHERE name IN ('records', 'subjects')";
        return command.ExecuteScalar() is 2L;
    }

    private IEnumerable<JournalRecord> Walk(bool newestFirst)
    {
        var request = new ReadRequest { NewestFirst = newestFirst, Details = true };
        var (from, to) = (long.MinValue, long.MaxValue);
        while (true)
        {
            JournalRecord record;
            try
            {
                if (Find(request, from, to, countMax: 1, int.MaxValue) is not [var next])
                {
                    yield break;
                }

                record = next;
                var key = RecordKey.Of(record.Sequence, record.Node);
                if (newestFirst)
                {
                    to = key;
                }
                else
                {
                    from = key + 1;
                }
            }
            catch (SqliteException)
            {
                yield break;
            }
            yield return record;
        }
    }

    /// <summary>The first word leads to the records, the others are looked up for each.</summary>
    private static string Query(ReadRequest request)
    {
        var details = request.Details ? "details" : "NULL";
        var order = request.NewestFirst ? "DESC" : "ASC";
        var node = request.Node.Length > 0 ? "AND node = $node" : "";
        if (request.Subjects.Count == 0)
        {
            return $"""
                SELECT key, node, words, content, {details} FROM records
                WHERE key >= $from AND key < $to {node} ORDER BY key {order} LIMIT $limit
                """;
        }

        var others = string.Concat(Enumerable.Range(1, request.Subjects.Count - 1).Select(i => string.Create(
            CultureInfo.InvariantCulture,
            $"AND EXISTS(SELECT 1 FROM subjects WHERE word = $word{i} AND key = first.key) ")));
        return $"""
            SELECT first.key, node, words, content, {details} FROM subjects AS first CROSS JOIN records ON records.key = first.key
            WHERE word = $word0 AND first.key >= $from AND first.key < $to {others} {node} ORDER BY first.key {order} LIMIT $limit
            """;
    }

    private static void Set(SqliteCommand command, params ReadOnlySpan<object> values)
    {
        for (var i = 0; i < values.Length; i++)
        {
            command.Parameters[i].Value = values[i];
        }
    }

    private void Run(string text)
    {
        using var command = _connection.CreateCommand();
        command.CommandText = text;
        command.ExecuteNonQuery();
    }
}

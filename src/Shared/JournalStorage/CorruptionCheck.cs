using Microsoft.Data.Sqlite;

namespace Microkernel.Journal.Storage;

/// <summary>Distinguishes a corrupt file from a disk that is full or busy.</summary>
internal static class CorruptionCheck
{
    // SQLITE_CORRUPT and SQLITE_NOTADB of sqlite3.h.
    public static bool Is(SqliteException e) => e.SqliteErrorCode is 11 or 26;
}

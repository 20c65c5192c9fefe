using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using SQLitePCL;

namespace Microkernel.Journal.Storage;

/// <summary>
/// Takes the SQLite of the host, by the name under which every distribution has it without development files.
/// </summary>
internal static class HostSqlite
{
    private const string Library = "libsqlite3.so.0";

    private static readonly bool Loaded = Load();

    /// <summary>Makes it ready; any number of times.</summary>
    /// <exception cref="DllNotFoundException">The host has none; the message names the package.</exception>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static void Use()
    {
        if (!Loaded)
        {
            throw new DllNotFoundException(
                $"{Library} is missing: install libsqlite3-0 (Debian) or sqlite-libs (RHEL)");
        }
    }

    private static bool Load()
    {
        if (!NativeLibrary.TryLoad(Library, out var handle))
        {
            return false;
        }

        NativeLibrary.SetDllImportResolver(
            typeof(SQLite3Provider_sqlite3).Assembly, (name, _, _) => name == "sqlite3" ? handle : 0);
        raw.SetProvider(new SQLite3Provider_sqlite3());
        return true;
    }
}

using System.Globalization;
using Microkernel.Consensus;

namespace Microkernel.Store.Backups;

/// <summary>Begins a new cluster with what a backup holds.</summary>
public static class StoreRestore
{
    /// <summary>The part of a backup's checksum that is the token where the operator gives none.</summary>
    private const int TokenDigits = 16;

    /// <summary>Returns the token that a backup gets where the operator gives none.</summary>
    public static string TokenOf(BackupFile backup) => backup.Sha256[..TokenDigits];

    /// <summary>Returns the first term of a cluster that is restored now.</summary>
    public static ulong TermAt(TimeProvider time) => (ulong)time.GetUtcNow().ToUnixTimeMilliseconds() * 1000;

    /// <summary>Returns the revision of the backup that a member's data directory was made of; 0 for none.</summary>
    public static long RevisionIn(string dataDirectory)
    {
        string path = Path.Combine(dataDirectory, DataNames.RestoredRevision);
        return !File.Exists(path) ? 0
            : long.TryParse(File.ReadAllText(path), CultureInfo.InvariantCulture, out long revision) ? revision
            : throw new IOException($"{path}: expected a number.");
    }

    /// <summary>
    /// Makes a member's data directory. It is done on each member of the new cluster, with the same backup, peers and
    /// token; then the members are started.
    /// </summary>
    /// <param name="backup">The backup, checked.</param>
    /// <param name="options">The member; the name of its cluster as cluster id.</param>
    /// <param name="tokenDirectory">Where the token goes: the daemon's data directory.</param>
    /// <param name="token">
    /// What tells the new cluster from the old one; null for one made of the backup's checksum, which is enough for
    /// restoring a backup once.
    /// </param>
    /// <param name="time">The clock; the new cluster's terms begin with its microseconds since 1970.</param>
    /// <returns>The token.</returns>
    /// <exception cref="IOException">The member's directory is not empty, is in use, or fails.</exception>
    public static string Write(
        BackupFile backup, RaftMemberOptions options, string tokenDirectory, string? token, TimeProvider time)
    {
        ArgumentNullException.ThrowIfNull(backup);
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(time);
        token ??= TokenOf(backup);
        if (!ClusterToken.IsToken(token))
        {
            throw new ArgumentException(
                $"token: '{token}': expected 1 to 64 letters, digits and dashes.", nameof(token));
        }

        if (Directory.Exists(options.DataDirectory)
            && Directory.EnumerateFileSystemEntries(options.DataDirectory).Any())
        {
            throw new IOException(
                $"{options.DataDirectory} is not empty. Stop microkerneld first, and then move that directory aside.");
        }

        options.ClusterId = ClusterToken.Join(options.ClusterId, token);
        ClusterToken.Write(tokenDirectory, token);

        // Running drivers refuse a term below the old cluster's. That may have been restored too, and each recovery has
        // added a million since: only microseconds stay ahead of it.
        ulong term = TermAt(time);
        RaftSeed.Write(options, term, WriteState, time);
        return token;

        // The revision is on the disk before the directory can be used.
        void WriteState(Stream state)
        {
            using var file = File.Create(Path.Combine(options.DataDirectory, DataNames.RestoredRevision));
            file.Write(System.Text.Encoding.ASCII.GetBytes($"{backup.Revision}\n"));
            file.Flush(flushToDisk: true);
            backup.WriteTo(state);
        }
    }
}

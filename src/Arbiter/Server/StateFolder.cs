using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Microkernel.Arbiter.Protocol;
using Microsoft.Win32.SafeHandles;

namespace Microkernel.Arbiter;

/// <summary>
/// All that the server keeps: its certificate, and of each cluster NAME.key, a hash of its key, and NAME.record.
/// </summary>
internal sealed partial class StateFolder(string path)
{
    private const int NameLengthMax = 63;
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Two servers on one folder could each give the lease away.</summary>
    public FileStream Lock()
    {
        Directory.CreateDirectory(path, OwnerOnly | UnixFileMode.UserExecute);
        return new FileStream(Path.Combine(path, "lock"), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
    }

    /// <summary>
    /// Made at the first use. Clusters know it by its fingerprint, so it has no name that counts and does not expire.
    /// </summary>
    public X509Certificate2 Certificate()
    {
        var file = Path.Combine(path, "server.pem");
        if (!File.Exists(file))
        {
            using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            using var made = new CertificateRequest("CN=microkernel-arbiter", key, HashAlgorithmName.SHA256)
                .CreateSelfSigned(
                    DateTimeOffset.UnixEpoch, new DateTimeOffset(9999, 12, 31, 23, 59, 59, TimeSpan.Zero));
            var pem = $"{made.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}\n";
            try
            {
                Write(file, Encoding.ASCII.GetBytes(pem), overwrite: false);
            }
            catch (IOException) when (File.Exists(file))
            {
                // Right after the installation, the service and `add` both get here. The first certificate wins.
            }
        }
        return X509Certificate2.CreateFromPemFile(file);
    }

    /// <summary>Answers the cluster's key, which is not kept.</summary>
    public string Add(string cluster)
    {
        if (File.Exists(FileOf(cluster, "key")))
        {
            throw new IOException($"{cluster} is there already; for a new key, remove it first");
        }

        var key = RandomNumberGenerator.GetHexString(48, lowercase: true);
        Write(FileOf(cluster, "key"), SHA256.HashData(Wire.KeyOf(key)), overwrite: false);
        return key;
    }

    public void Remove(string cluster)
    {
        if (!File.Exists(FileOf(cluster, "key")))
        {
            throw new IOException($"there is no cluster {cluster}; 'microkernel-arbiter list' names them");
        }

        File.Delete(FileOf(cluster, "key"));
        File.Delete(FileOf(cluster, "record"));
    }

    public IEnumerable<(string Cluster, DateTime? Changed)> List() => Clusters().Order(StringComparer.Ordinal)
        .Select(cluster => (cluster, new FileInfo(FileOf(cluster, "record")) is { Exists: true } file
            ? file.LastWriteTimeUtc
            : (DateTime?)null));

    /// <summary>The cluster that has a key; null where none has.</summary>
    public string? Find(byte[] key) => Clusters().FirstOrDefault(cluster => Admits(cluster, key));

    public bool Admits(string cluster, byte[] key) =>
        CryptographicOperations.FixedTimeEquals(Read(FileOf(cluster, "key")), SHA256.HashData(key));

    public byte[] ReadRecord(string cluster) => Read(FileOf(cluster, "record"));

    public void WriteRecord(string cluster, byte[] record) => Write(FileOf(cluster, "record"), record, overwrite: true);

    private static byte[] Read(string file) => File.Exists(file) ? File.ReadAllBytes(file) : [];

    private static bool IsName(string name) =>
        name.Length is > 0 and <= NameLengthMax && name.All(c => char.IsAsciiLetterOrDigit(c) || c == '-');

    private IEnumerable<string> Clusters() =>
        Directory.Exists(path) ? Directory.EnumerateFiles(path, "*.key")
            .Select(file => Path.GetFileNameWithoutExtension(file)).Where(IsName) : [];

    private string FileOf(string cluster, string kind) => IsName(cluster)
        ? Path.Combine(path, $"{cluster}.{kind}")
        : throw new FormatException($"NAME: '{cluster}': expected 1 to {NameLengthMax} letters, digits and dashes");

    /// <summary>The old content or the new outlasts a loss of power, and the new once this has returned.</summary>
    private void Write(string file, byte[] content, bool overwrite)
    {
        Directory.CreateDirectory(path, OwnerOnly | UnixFileMode.UserExecute);
        var draft = $"{file}.{Environment.ProcessId}.{Environment.CurrentManagedThreadId}.new";
        using (var stream = new FileStream(
            draft,
            new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write, UnixCreateMode = OwnerOnly }))
        {
            stream.Write(content);
            stream.Flush(flushToDisk: true);
        }
        try
        {
            // File.Move checks and then renames, so only link(2) is sure to keep a file that has just appeared.
            if (overwrite || Link(draft, file) != 0)
            {
                File.Move(draft, file, overwrite);
            }
        }
        finally
        {
            File.Delete(draft);
        }
        using var folder = Open(path, 0) is >= 0 and var descriptor
            ? new SafeFileHandle(descriptor, ownsHandle: true)
            : throw new IOException($"{path}: {Marshal.GetLastPInvokeErrorMessage()}");
        RandomAccess.FlushToDisk(folder);
    }

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "link", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Link(string existing, string name);
}

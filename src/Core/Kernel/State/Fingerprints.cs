using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using Google.Protobuf;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.State;

/// <summary>
/// Identifies all that decides which service an agent means: its parameters, and the Files that it reads.
/// </summary>
internal static class Fingerprints
{
    /// <summary>A File can be large, and stays the same object until it changes.</summary>
    private static readonly ConditionalWeakTable<Object, string> Files = [];

    public static ulong Of(string digest, IEnumerable<string> files) => BinaryPrimitives.ReadUInt64BigEndian(
        SHA256.HashData(Encoding.ASCII.GetBytes(digest + string.Concat(files.Order(StringComparer.Ordinal)))));

    /// <summary>The digest of a File. Of a secret it covers the name, not the value.</summary>
    public static string OfFile(Object file) => Files.GetValue(
        file, static found => Convert.ToHexStringLower(SHA256.HashData(ContentOf(found.File)), 0, 16));

    /// <summary>Unlike its digest, the version of a File also changes with its Secret.</summary>
    public static ulong VersionOf(Object file, ClusterSnapshot snapshot) =>
        Of(OfFile(file), [$"{SecretOf(file, snapshot)?.Metadata.Generation}"]);

    /// <summary>Returns when a File or its Secret has last changed.</summary>
    public static long RevisionOf(Object file, ClusterSnapshot snapshot) =>
        Math.Max(file.Metadata.Revision, SecretOf(file, snapshot)?.Metadata.Revision ?? 0);

    private static Object? SecretOf(Object file, ClusterSnapshot snapshot) =>
        snapshot.Find(Object.SpecOneofCase.Secret, file.File.Secret?.Secret ?? "");

    private static byte[] ContentOf(V1.FileSpec file) => new V1.FileSpec(file) { OnChange = default }.ToByteArray();
}

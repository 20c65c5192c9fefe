using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts.Paths;

/// <summary>Checks that a program or library is whole and can be loaded, without running it.</summary>
internal sealed partial class Binaries
{
    private const int HeadBytes = 4096, DigestedBytesMax = 256 << 20, DigestsMax = 4096;

    // The header of a 64-bit file, by elf(5).
    private const int HeaderBytes = 64, ClassOffset = 4, Class64 = 2, MachineOffset = 18, SectionsOffset = 40;

    private static readonly int OwnMachine = RuntimeInformation.OSArchitecture == Architecture.Arm64 ? 183 : 62;

    /// <summary>A file is read again only after it has changed.</summary>
    private readonly ConcurrentDictionary<(string Path, Inode Inode), string> _digests = new();

    /// <summary>Adds what a regular file with content shows; returns whether it is an ELF file.</summary>
    public bool Look(HostFact fact, string path, Inode inode)
    {
        using var file = Files.Open(path);
        var head = new byte[HeadBytes];
        var length = RandomAccess.Read(file.SafeFileHandle, head, 0);
        if (length < HeaderBytes || !head.AsSpan().StartsWith("\u007fELF"u8))
        {
            if (!head.AsSpan().StartsWith("#!"u8))
            {
                fact.AddFlaw("format", "is neither a program nor a library");
            }

            return false;
        }

        if (BitConverter.ToUInt16(head, MachineOffset) != OwnMachine)
        {
            fact.AddFlaw("machine", "is built for another processor");
        }
        else if (head[ClassOffset] == Class64 && BitConverter.ToInt64(head, SectionsOffset) > inode.Size)
        {
            fact.AddFlaw("truncated", "is truncated");
        }

        if (_digests.Count >= DigestsMax)
        {
            _digests.Clear();
        }

        fact.Traits[Traits.Build] = Convert.ToHexStringLower(SHA256.HashData(head));
        fact.Traits[Traits.Content] = inode.Size > DigestedBytesMax
            ? ""
            : _digests.GetOrAdd((path, inode), _ => Convert.ToHexStringLower(SHA256.HashData(file)));
        return true;
    }

    /// <summary>Asks the dynamic loader, which knows the search paths and versions of this host.</summary>
    public static void AddLoaderFlaws(HostFact fact, string path, Account user)
    {
        var listed = user.Run("ldd", "--", path);
        foreach (Match complaint in Complaint().Matches($"{listed.StandardOutput}\n{listed.Output}"))
        {
            var text = complaint.Groups["missing"].Success
                ? $"needs the library {complaint.Groups["missing"]}, which is missing"
                : $"cannot be loaded ({complaint.Groups["error"]})";
            fact.AddFlaw(text, text);
        }
    }

    [GeneratedRegex(@"(?<missing>\S+) => not found|shared libraries: (?<error>.+)|(?<error>\S+ version \S+ not found)")]
    private static partial Regex Complaint();
}

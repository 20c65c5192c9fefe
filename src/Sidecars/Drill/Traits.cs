using System.Security.Cryptography;
using System.Text;

namespace Microkernel.Drill;

/// <summary>The keys of traits, amounts and flaws that hosts report and the comparison knows by name.</summary>
internal static class Traits
{
    /// <summary>Digests of a text's settings: as they are, without the host's own names, and of tuning.</summary>
    public const string Settings = "settings", Essence = "essence", Tuning = "tuning";

    /// <summary>Digests of a binary: of its first page, which has its build ID, and of all of it.</summary>
    public const string Build = "build", Content = "content";

    /// <summary>The digest of the public key of a certificate or private key.</summary>
    public const string PublicKey = "public key";

    /// <summary>The addresses of its own host that a file names, or that a port is bound to.</summary>
    public const string OwnAddresses = "own addresses";

    /// <summary>The programs that an agent looks for and that its host has, separated by commas.</summary>
    public const string Tools = "tools";

    /// <summary>Stands for either program among <see cref="Tools"/>, as agents take whichever they find.</summary>
    public const string HttpClient = "curl or wget";

    /// <summary>The number of a user or group.</summary>
    public const string Id = "id";

    /// <summary>The name of the user that a service or unit starts as.</summary>
    public const string User = "user";

    /// <summary>Set for a unit that starts other services with it, and for one that prepares its start.</summary>
    public const string StartsOthers = "starts others", Prepares = "prepares";

    /// <summary>The program that listens on a port, or holds a lock or PID file.</summary>
    public const string Holder = "holder";

    /// <summary>Set for data that the user owns, and for what lies where the user cannot create it.</summary>
    public const string Owned = "owned", Given = "given";

    /// <summary>Amounts in bytes.</summary>
    public const string Size = "size", Memory = "MemoryMax";

    /// <summary>Codes of flaws.</summary>
    public const string NoListener = "listener", NoAddress = "address", Firewall = "firewall", Empty = "empty";

    /// <summary>Begins the code of the flaw that a Python module is missing.</summary>
    public const string Module = "module";

    public static string Digest(IEnumerable<string> lines) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines))));
}

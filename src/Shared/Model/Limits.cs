namespace Microkernel;

/// <summary>
/// The one table of sizes, for each part that checks or carries something. Each is above what users bring,
/// and what the first layer accepts all later ones take. docs/generate puts the other comments into the manual.
/// </summary>
/// <remarks>
/// Split a change that is too large into parts, and apply the resources before the constraints that refer to them. The
/// audit trail records changed objects in full as long as they fit into the same transaction, and otherwise only their
/// names. All keys with their history may take as much memory as the setting <c>store-quota</c> allows. The objects
/// may take a quarter of that. The audit trail, the events, the incidents and the fencing history keep at most a
/// sixteenth each, and drop their oldest records. What is recorded about an object is deleted a minute after it,
/// except for node attributes, which its agent has to delete.
/// </remarks>
public static class Limits
{
    /// <summary>Characters in one file of manifests.</summary>
    public const int ManifestCharacters = 8 * MiB;

    /// <summary>Characters of any other text that is read from a file or from standard input.</summary>
    public const int InputCharacters = MiB;

    /// <summary>Depth to which the values of a manifest are nested.</summary>
    public const int ManifestDepth = 32;

    /// <summary>Values in one file of manifests.</summary>
    public const int ManifestValues = 1_000_000;

    /// <summary>Objects in one apply or delete.</summary>
    public const int Objects = 20_000;

    /// <summary>Bytes of all objects in one apply, in binary form; also of one request to the API.</summary>
    public const int ApplyBytes = 16 * MiB;

    /// <summary>Characters of an object's name.</summary>
    public const int NameCharacters = 128;

    /// <summary>Nodes of a cluster; also the highest number that one may have.</summary>
    public const int Nodes = 64;

    /// <summary>Rings of a cluster.</summary>
    public const int Rings = 8;

    /// <summary>Instances of a clone.</summary>
    public const int CloneInstances = 1024;

    /// <summary>Entries of one list or mapping of an object, such as its parameters.</summary>
    public const int Entries = 1000;

    /// <summary>Characters of a key, such as a parameter's name.</summary>
    public const int KeyCharacters = 128;

    /// <summary>Characters of any text of an object, such as a parameter's value.</summary>
    public const int TextCharacters = 64 * KiB;

    /// <summary>Labels, and annotations, of an object.</summary>
    public const int Labels = 64;

    /// <summary>Characters of a label.</summary>
    public const int LabelCharacters = 256;

    /// <summary>Characters of an annotation.</summary>
    public const int AnnotationCharacters = 16 * KiB;

    /// <summary>
    /// Bytes of a parameter in UTF-8, with its name. An agent gets it as an environment variable, for which Linux
    /// allows 128 KiB with <c>OCF_RESKEY_</c>, the equals sign and a final zero. Put a longer text into a file.
    /// </summary>
    public const int ParameterBytes = 128 * KiB - 13;

    /// <summary>Bytes of a secret's value in UTF-8, which leaves room for the longest name of a parameter.</summary>
    public const int SecretBytes = 127 * KiB;

    /// <summary>
    /// Bytes of all parameters of a resource or device, names and secrets included. Linux limits the environment to a
    /// quarter of the stack size, so do not set <c>LimitSTACK</c> below 8 MiB in a driver's unit. An external etcd
    /// keeps no value of more than 1.5 MiB.
    /// </summary>
    public const int ParametersBytes = MiB;

    /// <summary>
    /// Bytes of a File. With its old and new content for the audit trail, a change nearly fills a request to an etcd.
    /// </summary>
    public const int FileBytes = 512 * KiB;

    /// <summary>Bytes of all Files, secrets aside: in base64 they still fit into one file of manifests.</summary>
    public const int FilesBytes = 4 * MiB;

    /// <summary>Files of a cluster.</summary>
    public const int Files = 1000;

    /// <summary>Bytes of the path of a File.</summary>
    public const int PathBytes = KiB;

    /// <summary>
    /// Bytes of the attributes that one driver and its agents set on one node, with 128 more for each. Further ones are
    /// dropped (MK-ATTRIBUTES-FULL). Promotion scores and other reports about declared resources do not count.
    /// </summary>
    public const int AttributesBytes = MiB;

    /// <summary>Certificates of people and programs that have not expired, revoked ones included.</summary>
    public const int Certificates = 100_000;

    /// <summary>Restarts that were requested and have not ended.</summary>
    public const int Restarts = 20_000;

    /// <summary>Bytes of a file that is imported or simulated.</summary>
    public const int ImportBytes = 32 * MiB;

    /// <summary>
    /// Bytes of one request to the store. With what consensus adds, it stays below 16 MiB, which every version accepts.
    /// </summary>
    public const int StoreRequestBytes = 16 * MiB - KiB;

    /// <summary>
    /// Bytes of one request to an external etcd, unless its <c>--max-request-bytes</c> says otherwise.
    /// </summary>
    public const int EtcdRequestBytes = 3 * MiB / 2;

    /// <summary>The longest <c>heartbeatTimeout</c>.</summary>
    public static readonly TimeSpan HeartbeatTimeout = TimeSpan.FromMinutes(10);

    // The manual leaves out what follows.

    /// <summary>
    /// Bytes of one message to the API. As in etcd half a MiB more than a request may have, so that what is too large
    /// by a little is refused by what knows its name.
    /// </summary>
    public const int MessageBytes = ApplyBytes + MiB / 2;

    /// <summary>
    /// Bytes that are put together into one message where they need not be in one; a larger thing goes alone.
    /// </summary>
    public const int PortionBytes = MiB / 2;

    private const int KiB = 1024;
    private const int MiB = 1024 * KiB;
}

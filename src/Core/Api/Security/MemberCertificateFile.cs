using System.Globalization;
using Microkernel.Security.Certificates;
using Microkernel.Security.Tls;

namespace Microkernel.Api.Security;

/// <summary>
/// Keeps the members' certificates, as the store last named them, beside this node's keys. A node that has dropped or
/// lost its state still accepts them after their expiry, and so can get that state again.
/// </summary>
internal sealed class MemberCertificateFile(string path)
{
    private string _text = File.Exists(path) ? File.ReadAllText(path) : "";

    /// <summary>Returns what was last kept. A damaged line exempts nobody.</summary>
    public IEnumerable<MemberCertificate> Read() =>
        from line in _text.Split('\n')
        let words = line.Split(' ')
        where words.Length == 3
        select new MemberCertificate(
            words[0], words[1],
            DateTimeOffset.TryParse(words[2], CultureInfo.InvariantCulture, out var notBefore) ? notBefore : null);

    /// <summary>Writes the file if it differs.</summary>
    public void Keep(IEnumerable<MemberCertificate> certificates)
    {
        var text = string.Concat(certificates.OrderBy(one => one.Node, StringComparer.Ordinal)
            .Select(one => $"{one.Node} {one.Serial} {one.NotBefore:O}\n"));
        if (text == _text)
        {
            return;
        }

        try
        {
            PemFiles.WritePublic(path, text);
            _text = text;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Keys may be mounted read-only. Without its state, such a node accepts only certificates that are valid.
        }
    }
}

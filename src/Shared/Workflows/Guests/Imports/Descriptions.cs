using System.Globalization;
using System.Xml;
using System.Xml.Linq;

namespace Microkernel.Workflows;

/// <summary>What the readers of other hypervisors' files share. Pure.</summary>
internal static class Descriptions
{
    public static long? NumberOf(string? text) =>
        uint.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    public static Guid? UuidOf(string? text) => Guid.TryParse(text, out var id) ? id : null;

    /// <summary>A description from another host cannot name a directory of this one.</summary>
    public static string FileNameOf(string path) => path.Split('/', '\\')[^1];

    /// <exception cref="MistakeException">It is no XML with such a root.</exception>
    public static XElement Parse(string text, string root, string field, string expected)
    {
        try
        {
            var settings = new XmlReaderSettings { DtdProcessing = DtdProcessing.Prohibit };
            using var reader = XmlReader.Create(new StringReader(text), settings);
            var element = XElement.Load(reader);
            return element.Name.LocalName == root ? element : throw Mistakes.Invalid(field, null, expected);
        }
        catch (XmlException e)
        {
            throw Mistakes.Invalid(field, null, $"{expected}: {e.Message}");
        }
    }
}

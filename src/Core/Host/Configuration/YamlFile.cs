using Microkernel.Model.Yaml;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Microkernel.Core.Configuration;

/// <summary>
/// A file of "name: value" lines on this host. Its mistakes are named as those of a manifest are. Unlike a manifest it
/// may have anchors and tags, which released versions accepted.
/// </summary>
/// <param name="Path">Where it is, for messages.</param>
/// <param name="Text">What it holds.</param>
internal sealed record YamlFile(string Path, string Text)
{
    /// <summary>Returns the entries of the first document.</summary>
    /// <param name="failure">Makes the exception that is thrown for a message.</param>
    public YamlMappingNode Parse(Func<string, Exception> failure)
    {
        var yaml = new YamlStream();
        try
        {
            yaml.Load(new StringReader(Text));
        }
        catch (YamlException e)
        {
            throw failure(YamlMistakes.Find(Text, (int)e.Start.Line, e.InnerException?.Message ?? e.Message)?.In(Path)
                ?? $"{Path}:{e.Start.Line}:{e.Start.Column}: {e.Message}");
        }
        catch (Exception e) when (e is InvalidOperationException or ArgumentException or IndexOutOfRangeException)
        {
            // YamlDotNet lets these out for some texts that are not well-formed.
            throw failure($"{Path}: not well-formed YAML: {e.Message}");
        }

        return yaml.Documents.FirstOrDefault()?.RootNode switch
        {
            null => [],
            YamlMappingNode root => root,
            var other => throw failure(YamlMistakes.Find(Text, (int)other.Start.Line, complaint: "")?.In(Path)
                ?? $"{Path}: expected 'name: value' lines"),
        };
    }

    /// <summary>
    /// Returns what a copy or an editor has left in the file; null for nothing. Ask only once the file is refused: such
    /// a character is then the likely cause, and any other message only a consequence.
    /// </summary>
    public string? FindPasteMistake() =>
        (YamlMistakes.FindControlCharacter(Text) ?? PasteMistakes.Find(Text))?.In(Path);
}

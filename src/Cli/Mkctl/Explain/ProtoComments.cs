using System.Reflection;
using System.Text.RegularExpressions;
using Google.Protobuf.Reflection;
using Microkernel.Model;

namespace Microkernel.Cli.Explain;

/// <summary>The comments of the protos, in the spelling of manifests: <c>targetRole</c>, <c>Started</c>.</summary>
internal sealed partial class ProtoComments
{
    // Field numbers in descriptor.proto, which comments are found by.
    private const int Messages = 4, Enums = 5, Fields = 2, NestedMessages = 3, NestedEnums = 4, EnumValues = 2;

    private readonly Dictionary<string, string> _texts = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _spellings = new(StringComparer.Ordinal);

    private ProtoComments(FileDescriptorSet protos)
    {
        foreach (var file in protos.File)
        {
            var comments = file.SourceCodeInfo.Location.Where(place => place.HasLeadingComments)
                .ToDictionary(place => string.Join('.', place.Path), place => place.LeadingComments);
            for (var i = 0; i < file.MessageType.Count; i++)
            {
                Add(comments, file.MessageType[i], file.Package, $"{Messages}.{i}");
            }

            for (var i = 0; i < file.EnumType.Count; i++)
            {
                Add(comments, file.EnumType[i], file.Package, $"{Enums}.{i}");
            }
        }
    }

    /// <summary>Reads the comments that the build has put beside the code.</summary>
    public static ProtoComments Read()
    {
        using var stream = Assembly.GetExecutingAssembly().GetManifestResourceStream("comments.protoset")!;
        return new ProtoComments(FileDescriptorSet.Parser.ParseFrom(stream));
    }

    /// <summary>Returns what is said of a message, field, enum or value of an enum.</summary>
    public string Of(IDescriptor described) => Words().Replace(
        _texts.GetValueOrDefault(described.FullName, string.Empty),
        word => _spellings.GetValueOrDefault(word.Value, word.Value));

    private void Add(Dictionary<string, string> comments, DescriptorProto message, string scope, string path)
    {
        var name = $"{scope}.{message.Name}";
        Keep(comments, name, path);
        for (var i = 0; i < message.Field.Count; i++)
        {
            Keep(comments, $"{name}.{message.Field[i].Name}", $"{path}.{Fields}.{i}");
            _spellings[message.Field[i].Name] = message.Field[i].JsonName;
        }

        for (var i = 0; i < message.NestedType.Count; i++)
        {
            Add(comments, message.NestedType[i], name, $"{path}.{NestedMessages}.{i}");
        }

        for (var i = 0; i < message.EnumType.Count; i++)
        {
            Add(comments, message.EnumType[i], name, $"{path}.{NestedEnums}.{i}");
        }
    }

    private void Add(Dictionary<string, string> comments, EnumDescriptorProto type, string scope, string path)
    {
        Keep(comments, $"{scope}.{type.Name}", path);
        for (var i = 0; i < type.Value.Count; i++)
        {
            Keep(comments, $"{scope}.{type.Name}.{type.Value[i].Name}", $"{path}.{EnumValues}.{i}");
            _spellings[type.Value[i].Name] = EnumNames.ShortName(type.Name, type.Value[i].Name);
        }
    }

    private void Keep(Dictionary<string, string> comments, string name, string path) => _texts[name] =
        string.Join(' ', comments.GetValueOrDefault(path, string.Empty).Split('\n', StringSplitOptions.TrimEntries))
            .Trim();

    // Constants and names with an underscore; a plain word is a word.
    [GeneratedRegex(@"\b[A-Za-z0-9]+(_[A-Za-z0-9]+)+\b")]
    private static partial Regex Words();
}

using System.Text.RegularExpressions;
using Microkernel.Import.Sources;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Microkernel.Import.AnsibleRole;

/// <summary>A value, list or mapping of a file of Ansible, which remembers whether it was read.</summary>
internal sealed partial class RoleVariable(string key, int line)
{
    private const int DepthMax = 32;
    private const int InsertedLengthMax = 256;

    private readonly List<RoleVariable> _items = [];
    private string? _text;
    private bool _isRead;

    public string Key => key;

    public int Line => line;

    /// <summary>Gets whether only Ansible knows its value: a template, an alias, or a value of its vault.</summary>
    public bool IsComputed { get; private set; }

    /// <summary>Gets whether it is a list or mapping, and was read.</summary>
    public bool HasReadItems => _isRead && _items.Count > 0;

    /// <summary>Gets its value; null where it has none.</summary>
    /// <exception cref="DamagedSourceException">It is computed.</exception>
    public string? Text => Known()._text;

    /// <summary>Gets the items of a list.</summary>
    /// <exception cref="DamagedSourceException">It is computed.</exception>
    public IReadOnlyList<RoleVariable> Items => Known()._items;

    /// <summary>Gets a field, which is empty where the file lacks it.</summary>
    /// <exception cref="DamagedSourceException">The mapping is computed.</exception>
    public RoleVariable this[string name] => Items.LastOrDefault(item => item.Key == name) ?? new(name, line);

    /// <summary>Returns one mapping of the role's variables, wherever they stand in a playbook or inventory.</summary>
    /// <exception cref="DamagedSourceException">It is no YAML.</exception>
    public static RoleVariable Parse(string text)
    {
        var parser = new Parser(new StringReader(text));
        var all = new RoleVariable(string.Empty, 1) { _isRead = true };
        try
        {
            parser.Consume<StreamStart>();
            while (parser.TryConsume<DocumentStart>(out _))
            {
                var document = Read(parser, string.Empty, 1, 0);
                document.InsertPlainVariables();
                all._items.AddRange(document.OfTheRole());
                parser.Consume<DocumentEnd>();
            }
        }
        catch (Exception e) when (e is YamlException or InvalidOperationException)
        {
            throw new DamagedSourceException("Expected YAML", (int)((e as YamlException)?.Start.Line ?? 1), 1);
        }

        return all;
    }

    /// <summary>Returns the outermost parts that were not read.</summary>
    public IEnumerable<RoleVariable> Unread() => _isRead ? _items.SelectMany(item => item.Unread()) : [this];

    /// <summary>Notes it as read, with all that is in it.</summary>
    public void TakeWhole()
    {
        _isRead = true;
        _items.ForEach(item => item.TakeWhole());
    }

    private static RoleVariable Read(Parser parser, string name, long at, int depth)
    {
        var variable = depth < DepthMax ? new RoleVariable(name, (int)at)
            : throw new DamagedSourceException($"Nested more than {DepthMax} deep", (int)at, 1);
        if (parser.TryConsume<Scalar>(out var scalar))
        {
            variable._text = scalar is { Style: ScalarStyle.Plain, Value: "" or "~" or "null" } ? null : scalar.Value;
            variable.IsComputed = scalar.Tag == "!vault" || IsTemplate(scalar.Value);
        }
        else if (parser.TryConsume<SequenceStart>(out _))
        {
            while (!parser.TryConsume<SequenceEnd>(out _))
            {
                variable._items.Add(Read(parser, name, parser.Current!.Start.Line, depth + 1));
            }
        }
        else if (parser.TryConsume<MappingStart>(out _))
        {
            while (!parser.TryConsume<MappingEnd>(out _))
            {
                var named = parser.Consume<Scalar>();
                variable.IsComputed |= named.Value == "<<";
                variable._items.Add(Read(parser, named.Value, named.Start.Line, depth + 1));
            }
        }
        else
        {
            parser.Consume<AnchorAlias>();
            variable.IsComputed = true;
        }

        return variable;
    }

    private static bool IsTemplate(string text) =>
        text.Contains("{{", StringComparison.Ordinal) || text.Contains("{%", StringComparison.Ordinal);

    [GeneratedRegex(@"\{\{\s*(\w+)\s*\}\}")]
    private static partial Regex Reference();

    private bool IsOfTheRole() => key.StartsWith("ha_cluster", StringComparison.Ordinal);

    private IEnumerable<RoleVariable> OfTheRole() =>
        IsOfTheRole() ? [this] : _items.SelectMany(item => item.OfTheRole());

    private IEnumerable<RoleVariable> All() => _items.SelectMany(item => item.All()).Prepend(this);

    // Only those that stand beside the role's variables and are set once: Ansible alone knows which of two applies.
    private void InsertPlainVariables()
    {
        var counts = All().CountBy(one => one.Key).ToDictionary();
        foreach (var scope in All().Where(one => !one.IsOfTheRole() && one._items.Exists(item => item.IsOfTheRole())))
        {
            var plain = scope._items
                .Where(one => one is { IsComputed: false, _text.Length: <= InsertedLengthMax } && counts[one.Key] == 1)
                .ToDictionary(one => one.Key, one => one._text!);
            foreach (var value in scope.All().Where(one => one.IsComputed && IsTemplate(one._text ?? string.Empty)))
            {
                value._text = Reference().Replace(
                    value._text!, found => plain.GetValueOrDefault(found.Groups[1].Value, found.Value));
                value.IsComputed = IsTemplate(value._text);
            }
        }
    }

    private RoleVariable Known()
    {
        _isRead = true;
        return IsComputed
            ? throw new DamagedSourceException($"Ansible computes this {key}; write the value in its place", line, 1)
            : this;
    }
}

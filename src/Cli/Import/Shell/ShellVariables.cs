using System.Buffers;
using System.Globalization;
using System.Text.RegularExpressions;
using Microkernel.Import.Sources;

namespace Microkernel.Import.Shell;

/// <summary>
/// The variables of a script. Nothing is run, so only one that the file itself sets to a text has a value.
/// </summary>
internal sealed partial class ShellVariables
{
    /// <summary>The name under which the arguments of a function are kept.</summary>
    public const string Arguments = "@";

    /// <summary>The variable with the characters at which words are split, and its default.</summary>
    public const string Separators = "IFS", Blanks = " \t\n";

    private static readonly SearchValues<char> Expanding = SearchValues.Create("$`'\"\\[");

    private readonly Dictionary<string, IReadOnlyList<string>> _values =
        new(StringComparer.Ordinal) { [Separators] = [Blanks] };

    private readonly HashSet<string> _converted = new(StringComparer.Ordinal);
    private readonly List<(string Name, IReadOnlyList<string>? Before)> _changes = [];

    /// <summary>Gets how many changes were made, to go back to.</summary>
    public int Mark => _changes.Count;

    /// <summary>
    /// Gets or sets the words of a variable: one, unless it is an array; null where they are not known.
    /// </summary>
    public IReadOnlyList<string>? this[string name]
    {
        get => _converted.Contains(name) ? null : _values.GetValueOrDefault(name);
        set
        {
            _changes.Add((name, this[name]));
            Put(name, value);
        }
    }

    /// <summary>Notes that the shell converts each value of a variable, as after <c>declare -i</c>.</summary>
    public void MarkConverted(string name) => _converted.Add(name);

    /// <summary>Forgets the variables that expanding a text sets, by <c>${A:=1}</c> or <c>$((A++))</c>.</summary>
    public void ForgetSetBy(string text)
    {
        foreach (Match match in SideEffect().Matches(text))
        {
            ShellParser.ChangedBy(match.Groups["arithmetic"].Value).ForEach(name => this[name] = null);
            if (this[match.Groups["name"].Value] is [] or [""])
            {
                this[match.Groups["name"].Value] = null;
            }
        }
    }

    /// <summary>Returns whether IFS splits a value as blanks would.</summary>
    public bool SplitsAtBlanks(string value) =>
        this[Separators] is [var separators] && value.All(sign => separators.Contains(sign) == Blanks.Contains(sign));

    /// <summary>Takes back the changes since a mark; returns the names that they were about.</summary>
    public HashSet<string> GoBack(int mark)
    {
        var changes = _changes[mark..];
        _changes.RemoveRange(mark, changes.Count);
        var now = changes.Select(change => change.Name).Distinct().ToDictionary(name => name, name => this[name]);
        changes.Reverse();
        changes.ForEach(change => Put(change.Name, change.Before));
        return [.. now.Where(pair => pair.Value != this[pair.Key]).Select(pair => pair.Key)];
    }

    /// <summary>
    /// Returns the words of what stands behind a <c>$</c>, as <c>NAME</c>, <c>NAME[@]</c> or <c>NAME%.*</c>.
    /// </summary>
    /// <exception cref="DamagedSourceException">They are not known.</exception>
    public IReadOnlyList<string> Find(string expression, ShellWord place)
    {
        if (Parameter().Match(expression) is not { Success: true } match)
        {
            throw Computed(place);
        }

        var (name, index, operand) =
            (match.Groups["name"].Value, match.Groups["index"].Value, match.Groups["operand"].Value);
        var isArgument = name is "@" or "*" || char.IsAsciiDigit(name[0]);
        var all = this[isArgument ? Arguments : name] ?? throw place.Wrong(isArgument
            ? $"${name} is an argument of the script, or of a call with a computed one; write the value in its place"
            : $"The variable {name} has no value in this file, or one that depends on a command; set it above with {name}=VALUE");
        if (name is "@" or "*" || index is "@" or "*")
        {
            var joins = name == "*" || index == "*";
            return match.Groups["how"].Success || (joins && this[Separators] is not [[' ', ..]]) ? throw Computed(place)
                : match.Groups["count"].Success ? [all.Count.ToString(CultureInfo.InvariantCulture)]
                : joins ? [string.Join(' ', all)] : all;
        }

        var number = index.Length > 0 && !char.IsAsciiDigit(index[0]) ? this[index.TrimStart('$')] is [var one] ? one
            : "?"
            : index;
        if (!int.TryParse(isArgument ? name : $"0{number}", NumberStyles.None, CultureInfo.InvariantCulture, out var at)
            || name == "0")
        {
            throw Computed(place);
        }

        var value = all.ElementAtOrDefault(isArgument ? at - 1 : at);
        return match.Groups["count"].Success ? [(value?.Length ?? 0).ToString(CultureInfo.InvariantCulture)]
            : [Apply(value, match.Groups["how"].Value, operand) ?? throw Computed(place)];
    }

    /// <summary>Returns the exception for a value that only a running shell has.</summary>
    public static DamagedSourceException Computed(ShellWord place) =>
        place.Wrong("The shell computes a value here, and nothing of the file is run; write the value in its place");

    // Null for what is not worked out.
    private static string? Apply(string? value, string how, string operand) => how switch
    {
        "" => value ?? string.Empty,
        ":-" or ":=" or ":?" when value is { Length: > 0 } => value,
        "-" or "=" or "?" when value is not null => value,
        _ when operand.AsSpan().ContainsAny(Expanding) || value?.Length > 1000 => null,
        ":-" or "-" => operand,
        "#" or "##" or "%" or "%%" => Trim(value ?? string.Empty, how, operand),
        _ => null,
    };

    private static string Trim(string value, string how, string pattern)
    {
        var lengths = Enumerable.Range(0, value.Length + 1).Where(length =>
            System.IO.Enumeration.FileSystemName.MatchesSimpleExpression(pattern, how[0] == '#' ? value[..length]
                : value[^length..], false));
        var cut = how.Length == 1 ? lengths.FirstOrDefault() : lengths.LastOrDefault();
        return how[0] == '#' ? value[cut..] : value[..^cut];
    }

    private void Put(string name, IReadOnlyList<string>? value)
    {
        if (value is null)
        {
            _values.Remove(name);
        }
        else
        {
            _values[name] = value;
        }
    }

    [GeneratedRegex(
        @"^(?<count>#)?(?<name>[A-Za-z_]\w*|\d+|[@*])(\[(?<index>[@*]|\$?\w+)\])?((?<how>:?[-=?]|##?|%%?)(?<operand>.*))?$")]
    private static partial Regex Parameter();

    [GeneratedRegex(@"\$\{(?<name>\w+):?=|\$(\(\(|\[)(?<arithmetic>.{0,2000}?)(\)\)|\]|$)")]
    private static partial Regex SideEffect();
}

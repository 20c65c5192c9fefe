using System.Globalization;

namespace Microkernel.Driver;

/// <summary>Reads parameters as they count on one node, and refuses a wrong one by its name.</summary>
/// <remarks>
/// <c>on.NODE.name</c> counts on that node alone and wins there over <c>name</c>. A name with dots is one of a family:
/// <c>lun.1.device</c>. Every method throws <see cref="AgentArgumentException"/> for what it cannot read; the message
/// has the value unless that is a secret.
/// </remarks>
public sealed class ParameterReader
{
    private const string NodePrefix = "on.";

    private readonly AgentParameters _given;
    private readonly SortedDictionary<string, (string Value, string GivenAs)> _values = new(StringComparer.Ordinal);

    /// <summary>Reads parameters for a node; an empty name is no node's.</summary>
    public ParameterReader(AgentParameters parameters, string node)
    {
        ArgumentNullException.ThrowIfNull(parameters);
        _given = parameters;
        var own = $"{NodePrefix}{node}.";
        foreach (var (name, value) in parameters.Values.Where(pair => !BeginsWith(pair.Key, NodePrefix)))
        {
            _values[name] = (value, name);
        }

        foreach (var (name, value) in parameters.Values.Where(pair => BeginsWith(pair.Key, own)))
        {
            _values[name[own.Length..]] = (value, name);
        }
    }

    /// <summary>Gets a text; null when it was not given, or is empty.</summary>
    public string? Text(string name) =>
        _values.TryGetValue(name, out var found) && found.Value.Length > 0 ? found.Value : null;

    /// <summary>Gets a text that must be there.</summary>
    public string Required(string name) =>
        Text(name) ?? throw new AgentArgumentException(Field(name), "must be given");

    /// <summary>Gets a flag.</summary>
    public bool? Flag(string name) => Text(name)?.ToLowerInvariant() switch
    {
        null => null,
        "true" or "yes" or "on" or "1" => true,
        "false" or "no" or "off" or "0" => false,
        _ => throw Wrong(name, "true or false"),
    };

    /// <summary>Gets a whole number within a range, both ends included.</summary>
    public long? Number(string name, long min, long max)
    {
        if (Text(name) is not { } text)
        {
            return null;
        }

        return long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            && number >= min && number <= max ? number : throw Wrong(name, $"a whole number from {min} to {max}");
    }

    /// <summary>Gets a time within a range, both ends included.</summary>
    public TimeSpan? Duration(string name, TimeSpan min, TimeSpan max)
    {
        if (Text(name) is not { } text)
        {
            return null;
        }

        return AgentDuration.TryParse(text, out var time) && time >= min && time <= max
            ? time
            : throw Wrong(name, $"a time from {AgentDuration.Format(min)} to {AgentDuration.Format(max)}");
    }

    /// <summary>Gets one of several words.</summary>
    public string? OneOf(string name, params IReadOnlyList<string> words) =>
        Text(name) is not { } text ? null
            : words.Contains(text) ? text
            : throw Wrong(name, "one of " + string.Join(", ", words));

    /// <summary>Gets a list that is written with commas; empty when it was not given.</summary>
    public IReadOnlyList<string> List(string name) =>
        Text(name)?.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries) ?? [];

    /// <summary>
    /// Gets the members of a family, sorted: "1" and "2" of <c>lun</c> for <c>lun.1.device</c> and <c>lun.2.device</c>.
    /// </summary>
    public IReadOnlyList<string> Members(string family) =>
        [.. Family(family).Select(pair => pair.Key.Split('.')[0]).Distinct(StringComparer.Ordinal)];

    /// <summary>Gets what a family has, by the rest of each name: <c>X</c> of <c>option.X</c>.</summary>
    public IReadOnlyDictionary<string, string> Family(string family) =>
        _values.Where(pair => BeginsWith(pair.Key, family + "."))
            .ToDictionary(pair => pair.Key[(family.Length + 1)..], pair => pair.Value.Value);

    /// <summary>Makes the error for a value that was given and is not what it should be.</summary>
    public AgentArgumentException Wrong(string name, string expected)
    {
        var shown = _given.IsSecret(GivenAs(name)) || SecretNames.IsSecret(name)
            ? "a secret value" : $"\"{_values.GetValueOrDefault(name).Value}\"";
        return new AgentArgumentException(Field(name), $"got {shown}, expected {expected}");
    }

    private static bool BeginsWith(string name, string prefix) => name.StartsWith(prefix, StringComparison.Ordinal);

    private string Field(string name) => $"parameters[\"{GivenAs(name)}\"]";

    private string GivenAs(string name) => _values.TryGetValue(name, out var found) ? found.GivenAs : name;
}

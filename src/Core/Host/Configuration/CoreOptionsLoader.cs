using Microkernel.Api.Configuration;
using Microkernel.Model;
using YamlDotNet.RepresentationModel;

namespace Microkernel.Core.Configuration;

/// <summary>Puts the settings together: flags over environment over file over defaults.</summary>
/// <remarks>Between the last two comes the <see cref="MemberFile"/> of the data directory.</remarks>
public static class CoreOptionsLoader
{
    /// <summary>Reads all sources and validates the whole.</summary>
    /// <param name="file">Path of the YAML file; null for none.</param>
    /// <param name="flags">Values given on the command line, by setting name.</param>
    /// <param name="environment">Looks up an environment variable.</param>
    /// <exception cref="CoreOptionsException">A setting cannot be used.</exception>
    public static CoreOptions Load(
        string? file, IReadOnlyDictionary<string, string> flags, Func<string, string?> environment)
    {
        var yaml = file is null ? null : Open(file);
        try
        {
            return Combine(yaml, flags, environment);
        }
        catch (CoreOptionsException) when (yaml?.FindPasteMistake() is { } mistake)
        {
            throw new CoreOptionsException(mistake);
        }
    }

    private static CoreOptions Combine(
        YamlFile? file, IReadOnlyDictionary<string, string> flags, Func<string, string?> environment)
    {
        var fromFile = file is null ? [] : ValuesOf(file);
        var options = new CoreOptions();
        var unset = new List<CoreSetting>();
        foreach (var setting in CoreSettings.All)
        {
            var (value, source) =
                flags.TryGetValue(setting.Name, out var flag) ? (flag, $"flag --{setting.Name}")
                : environment(setting.EnvironmentVariable) is { } variable
                    ? (variable, $"environment variable {setting.EnvironmentVariable}")
                : (fromFile.GetValueOrDefault(setting.Name), $"file {file?.Path}");
            if (value is null)
            {
                unset.Add(setting);
            }

            if ((value ?? setting.Default) is { } given)
            {
                Apply(options, setting, given, source);
            }
        }

        TakeMemberFile(options, unset);
        FitRaftDefaults(options, unset.ConvertAll(setting => setting.Name));
        var asksCluster = options.BootTokenFile.Length > 0 && options.InitialCluster.Count == 0;
        if (unset.Find(setting => setting.Default is null && !(asksCluster && MemberFile.Has(setting))) is { } missing)
        {
            throw new CoreOptionsException(
                $"{missing.Name} is not set: give it in the file, as --{missing.Name} or as {missing.EnvironmentVariable}");
        }

        if (!asksCluster)
        {
            ValidateMembers(options);
        }

        Validate(options);
        return options;
    }

    /// <summary>Settings that were valid beside the defaults of 0.2.0, 50 and 400 ms, stay valid.</summary>
    private static void FitRaftDefaults(CoreOptions options, List<string> unset)
    {
        if (unset.Contains("raft-election") && options.RaftElectionMax.TotalMilliseconds is >= 400 and < 500)
        {
            options.RaftElection = options.RaftElectionMax;
        }

        if (unset.Contains("raft-heartbeat"))
        {
            // Members exchange pauses in ticks, so those keep their length.
            options.RaftTick = options.RaftHeartbeat / 2;
            var isTooRare = options.RaftElection < 5 * options.RaftHeartbeat;
            options.RaftHeartbeat = isTooRare ? options.RaftTick : options.RaftHeartbeat;
        }
    }

    /// <summary>Fills in what no other source has set, and takes the id that the node has got by rejoining.</summary>
    private static void TakeMemberFile(CoreOptions options, List<CoreSetting> unset)
    {
        var path = MemberFile.PathIn(options.DataDirectory);
        if (!File.Exists(path))
        {
            return;
        }

        var values = ValuesOf(Open(path));
        var recorded = new CoreOptions();
        foreach (var setting in CoreSettings.All.Where(one => MemberFile.Has(one) && values.ContainsKey(one.Name)))
        {
            Apply(recorded, setting, values[setting.Name], $"file {path}");
        }

        if (unset.RemoveAll(setting => setting.Name == "node") > 0)
        {
            options.Node = recorded.Node;
        }

        if (MemberFile.Merge(options.Node, options.InitialCluster, recorded.InitialCluster) is { } members)
        {
            unset.RemoveAll(MemberFile.Has);
            (options.InitialCluster, options.JoinsExisting, options.ClusterToken) =
                (members, recorded.JoinsExisting, recorded.ClusterToken);
        }
    }

    private static void Apply(CoreOptions options, CoreSetting setting, string value, string source)
    {
        try
        {
            setting.Set(options, value);
        }
        catch (FormatException e)
        {
            throw new CoreOptionsException($"{setting.Name} = '{WithoutPassword(value)}' ({source}): {e.Message}");
        }
    }

    /// <summary>An address may hold a password, though none is taken from there.</summary>
    private static string WithoutPassword(string value) =>
        value.Contains("://", StringComparison.Ordinal) && value.LastIndexOf('@') is > 0 and var at
            ? $"{value[..(value.IndexOf("://", StringComparison.Ordinal) + 3)]}***{value[at..]}"
            : value;

    private static YamlFile Open(string path)
    {
        try
        {
            using var reader = SettingsFile.Open(path);
            return new YamlFile(path, reader.ReadToEnd());
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new CoreOptionsException($"cannot read {path}: {e.Message}");
        }
    }

    private static Dictionary<string, string> ValuesOf(YamlFile file)
    {
        var values = new Dictionary<string, string>();
        foreach (var (key, node) in file.Parse(message => new CoreOptionsException(message)).Children)
        {
            var name = key.ToString();
            if (CoreSettings.Find(name) is null)
            {
                var names = CoreSettings.All.Select(setting => setting.Name).ToList();
                var hint = NearestName.Find(name, names) is { } near ? $" (did you mean {near}?)" : "";
                throw new CoreOptionsException(
                    $"{file.Path}:{key.Start.Line}: unknown setting '{name}'{hint}; known are {string.Join(", ", names)}");
            }

            values[name] = node is YamlSequenceNode list
                ? string.Join(' ', list.Children.Select(child => child.ToString()))
                : node.ToString();
        }

        return values;
    }

    private static void ValidateMembers(CoreOptions options)
    {
        var members = options.InitialCluster;
        if (members.Count == 0)
        {
            throw new CoreOptionsException("initial-cluster is empty: expected at least this node");
        }

        if (members.GroupBy(member => member.Id).FirstOrDefault(group => group.Count() > 1) is { } sameId)
        {
            throw new CoreOptionsException(
                $"initial-cluster: id {sameId.Key} is given to {string.Join(" and ", sameId.Select(m => m.Name))}");
        }

        if (members.GroupBy(member => member.Name).FirstOrDefault(group => group.Count() > 1) is { } sameName)
        {
            throw new CoreOptionsException($"initial-cluster: {sameName.Key} is named twice");
        }

        if (members.All(member => member.Name != options.Node))
        {
            throw new CoreOptionsException(
                $"node = '{options.Node}': expected one of initial-cluster: " +
                string.Join(", ", members.Select(member => member.Name)));
        }
    }

    private static void Validate(CoreOptions options)
    {
        if (options.BootTokenFile.Length > 0
            && (options.Insecure || options.TlsCertificate.Length > 0 || options.ExternalStore is not null))
        {
            throw new CoreOptionsException(
                "boot-token-file: expected the embedded store and the cluster's own certificates; "
                + "leave out store, tls-cert and insecure");
        }

        if (options.TlsCertificate.Length > 0 != options.TlsKey.Length > 0)
        {
            throw new CoreOptionsException("tls-cert and tls-key: expected both or neither");
        }

        options.ExternalStoreAccess.ApplyTo(options.ExternalStore);
        if (options.RaftElection < 5 * options.RaftHeartbeat)
        {
            throw new CoreOptionsException(
                $"raft-election = {options.RaftElection.TotalMilliseconds} ms: expected at least five times raft-heartbeat "
                    +
                $"({options.RaftHeartbeat.TotalMilliseconds} ms)");
        }

        if (options.RaftElectionMax != TimeSpan.Zero && options.RaftElectionMax < options.RaftElection)
        {
            throw new CoreOptionsException(
                $"raft-election-max = '{options.RaftElectionMax.TotalMilliseconds} ms': expected at least raft-election "
                    +
                $"({options.RaftElection.TotalMilliseconds} ms)");
        }
    }
}

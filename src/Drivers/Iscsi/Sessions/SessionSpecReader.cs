using System.Globalization;
using Microkernel.Driver;

namespace Microkernel.Drivers.Iscsi.Sessions;

/// <summary>Reads what is declared of a login.</summary>
internal static class SessionSpecReader
{
    /// <summary>Longest time that makes sense anywhere: I/O may wait for a target for days.</summary>
    private static readonly TimeSpan TimeMax = TimeSpan.FromDays(7);

    // iscsid.conf(5) has times in whole seconds.
    private static readonly (string Parameter, string Key)[] Times =
    [
        ("login-timeout", "node.conn[0].timeo.login_timeout"),
        ("replacement-timeout", "node.session.timeo.replacement_timeout"),
        ("noop-interval", "node.conn[0].timeo.noop_out_interval"),
        ("noop-timeout", "node.conn[0].timeo.noop_out_timeout"),
        ("abort-timeout", "node.session.err_timeo.abort_timeout"),
        ("lun-reset-timeout", "node.session.err_timeo.lu_reset_timeout"),
        ("target-reset-timeout", "node.session.err_timeo.tgt_reset_timeout"),
    ];

    public static SessionSpec Read(ParameterReader given)
    {
        var target = IscsiName.Required(given, "target");
        var portals = PortalList.ReadHosts(given, "portals");
        if (portals.Count == 0)
        {
            throw new AgentArgumentException("parameters[\"portals\"]", "must be given");
        }

        var network = given.Text("interface") ?? "default";
        if (!AgentFiles.IsName(network))
        {
            throw given.Wrong("interface", "the name of an interface record of open-iscsi");
        }

        var name = given.Text("initiator-name");
        if (name is not null && !IscsiName.IsName(name))
        {
            throw given.Wrong("initiator-name", "a name as iqn.2026-01.org.example:host");
        }

        return new SessionSpec(
            target, portals, network, name, ChapParameters.Read(given, "discovery-user", "discovery-password"),
            ReadRecord(given))
        {
            IsOptional = given.Flag("optional") ?? false,
        };
    }

    private static Dictionary<string, string> ReadRecord(ParameterReader given)
    {
        // The cluster logs in and out, not the boot.
        var record = new Dictionary<string, string> { ["node.startup"] = "manual" };
        foreach (var (parameter, key) in Times)
        {
            if (given.Duration(parameter, TimeSpan.Zero, TimeMax) is not { } time)
            {
                continue;
            }

            if (time.Milliseconds != 0)
            {
                throw given.Wrong(parameter, "a time in whole seconds");
            }

            record[key] = time.TotalSeconds.ToString(CultureInfo.InvariantCulture);
        }
        if (given.Number("login-retries", 0, 1000) is { } retries)
        {
            record["node.session.initial_login_retry_max"] = $"{retries}";
        }

        AddChap(record, ChapParameters.Read(given, "user", "password"), "");
        AddChap(record, ChapParameters.Read(given, "mutual-user", "mutual-password"), "_in");
        foreach (var (key, value) in given.Family("option"))
        {
            if (!key.StartsWith("node.", StringComparison.Ordinal) || $"{key}{value}".Any(char.IsControl)
                || key.Any(char.IsWhiteSpace))
            {
                throw new AgentArgumentException(
                    $"parameters[\"option.{key}\"]",
                    "expected a setting of node records, such as node.session.iscsi.InitialR2T");
            }

            record[key] = value;
        }
        return record;
    }

    private static void AddChap(Dictionary<string, string> record, ChapUser? user, string direction)
    {
        if (user is null)
        {
            return;
        }

        record["node.session.auth.authmethod"] = "CHAP";
        record[$"node.session.auth.username{direction}"] = user.Name;
        record[$"node.session.auth.password{direction}"] = user.Password;
    }
}

using System.Text;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Systemd.Stacks;

namespace Microkernel.EndToEnd.Tests.Systemd.Ansible;

/// <summary>
/// Ansible on the administrator's machine, with the built collection and the playbook of the manual; it logs in by SSH.
/// </summary>
internal sealed class Controller(TestCluster<ServiceStack> cluster)
{
    /// <summary>The value of <c>bmc_password</c>, which is in a vault.</summary>
    public const string Password = $"{PasswordMark} \"$HOME\" ü: #1";

    /// <summary>The part of it that no quoting changes.</summary>
    public const string PasswordMark = "Zq7kestrel";

    /// <summary>Where a host records the arguments and the environment of each <c>mkctl</c>.</summary>
    public const string Calls = "/var/log/mkctl-calls";

    private const string Settings =
        """
        [defaults]
        inventory = inventory
        remote_user = root
        private_key_file = /run/host/key
        vault_password_file = vault-password
        interpreter_python = /usr/bin/python3
        host_key_checking = false
        timeout = 60
        """;

    private static readonly Lazy<Task<string>> Built = new(async () =>
        (await Subprocess.RunAsync(Path.Combine(Repository.Root, "packaging", "build-ansible"))).Succeeded().Trim());

    private readonly StringBuilder _printed = new();

    /// <summary>Gets the archive of the collection, from the top of the repository.</summary>
    public static Task<string> Collection => Built.Value;

    /// <summary>Gets all that the runs so far have printed.</summary>
    public string Printed => _printed.ToString();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Installs the collection, and gives the hosts its key for SSH.</summary>
    /// <param name="variables">Lines of the inventory for the whole group.</param>
    public async Task PrepareAsync(string variables)
    {
        await WriteAsync("ansible.cfg", Settings);
        await WriteAsync("site.yml", Manual.Block("operator-guide/ansible.md", "yaml"));
        await WriteAsync("password", Password);
        await WriteAsync("inventory", $"""
            [microkernel]
            {string.Join('\n', cluster.Hosts.Select(host => $"{host.Name} ansible_host=10.1.4.{host.Spec.Number}"))}
            [microkernel:vars]
            microkernel_cluster=office
            {variables}
            """);
        var key = await cluster.Admin.ShellAsync($"""
            ansible-galaxy collection install --offline {LabPaths.RepositoryOnHost}/{await Collection} >&2
            echo opens-the-vault >vault-password
            mkdir group_vars
            ansible-vault encrypt_string --stdin-name bmc_password <password >group_vars/all.yml
            ssh-keygen -q -t ed25519 -N '' -f key
            cat key.pub
            """);
        await Task.WhenAll(cluster.Hosts.Select(host => PrepareAsync(host, key)));
    }

    /// <summary>Writes a file beside the playbook.</summary>
    public Task WriteAsync(string name, string text)
    {
        var path = Path.Combine(cluster.Admin.Host.Home, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        return File.WriteAllTextAsync(path, text, Cancellation);
    }

    /// <summary>Runs the playbook, with all that Ansible can print; returns that without the lines about SSH.</summary>
    public async Task<CommandResult> PlayAsync(string options = "")
    {
        var result = await cluster.Admin.Host.ExecuteAsync(
            ["sh", "-c", $"cd /run/host; ansible-playbook site.yml -vvvv {options} 2>&1"], TimeSpan.FromMinutes(10),
            Cancellation);
        _printed.Append(result.Output);
        return result with
        {
            Output = string.Join('\n', result.Output.Split('\n').Where(line => !line.StartsWith('<'))),
        };
    }

    private static Task<string> PrepareAsync(SystemdHost host, string key) => host.ShellAsync(
        $"""
        rm /etc/apt/sources.list.d/microkernel.list
        mkdir -p /root/.ssh
        echo '{key}' >/root/.ssh/authorized_keys
        cat >/usr/local/bin/mkctl <<'END'
        #!/bin/sh
        (echo "$@"; env) >>{Calls}
        exec /usr/bin/mkctl "$@"
        END
        chmod +x /usr/local/bin/mkctl
        systemctl start ssh
        """,
        Cancellation);
}

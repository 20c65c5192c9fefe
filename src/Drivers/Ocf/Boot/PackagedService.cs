using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>The service of a distribution that runs the same daemon as an OCF agent.</summary>
/// <param name="Names">Its units or init scripts.</param>
/// <param name="Parameter">The agent's parameter that names the configuration.</param>
/// <param name="Configurations">Those that the service uses. With any other, the agent runs a second instance.</param>
internal sealed record PackagedService(string[] Names, string Parameter = "", params string[] Configurations)
{
    private static readonly PackagedService MySql = new(
        ["mariadb", "mysql", "mysqld"], "config", "/etc/mysql/my.cnf", "/etc/mysql/mariadb.cnf", "/etc/my.cnf");

    /// <summary>By the last part of the agent's name.</summary>
    public static Dictionary<string, PackagedService> ByAgent { get; } = new()
    {
        ["apache"] = new(["apache2", "httpd"], "configfile", "/etc/apache2/apache2.conf", "/etc/httpd/conf/httpd.conf"),
        ["dhcpd"] = new(["isc-dhcp-server", "dhcpd"], "config", "/etc/dhcp/dhcpd.conf"),
        ["galera"] = MySql,
        ["mariadb"] = MySql,
        ["mysql"] = MySql,
        ["named"] = new(["named", "bind9"], "named_config", "/etc/bind/named.conf", "/etc/named.conf"),
        ["nfsserver"] = new(["nfs-server", "nfs-kernel-server"]),
        ["nginx"] = new(["nginx"], "configfile", "/etc/nginx/nginx.conf"),
        ["postfix"] = new(["postfix"], "config_dir", "/etc/postfix"),
        ["proftpd"] = new(["proftpd"], "conffile", "/etc/proftpd/proftpd.conf", "/etc/proftpd.conf"),
        ["redis"] = new(["redis-server", "redis"], "config", "/etc/redis/redis.conf", "/etc/redis.conf"),
        ["slapd"] = new(["slapd"], "config", "/etc/ldap/slapd.d", "/etc/openldap/slapd.d"),
        ["Squid"] = new(["squid"], "squid_conf", "/etc/squid/squid.conf"),
    };

    /// <summary>Returns its names if a resource with these parameters is this service, and otherwise none.</summary>
    public string[] NamesFor(ParameterReader given) =>
        given.Text(Parameter) is not { } path || Configurations.Contains(path.TrimEnd('/')) ? Names : [];
}

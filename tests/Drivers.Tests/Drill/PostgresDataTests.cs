using Microkernel.Drill.Hosts.Services;

namespace Microkernel.Drill.Tests;

/// <summary>Data directories that the real PostgreSQL has made.</summary>
public sealed class PostgresDataTests : IDisposable
{
    private readonly TestFolder _root = new();

    public PostgresDataTests() => Directory.CreateDirectory(_root.File("proc/7"));

    public void Dispose() => _root.Dispose();

    [Theory]
    [InlineData("VACUUM ANALYZE", false)]
    [InlineData("CREATE DATABASE shop", true)]
    [InlineData("CREATE TABLE orders (id int)", true)]
    public void StoppedServer_CountsOnceItHasADatabaseOrATable(string statement, bool counts)
    {
        var data = Create("var/lib/postgresql/17/main", statement);
        Configure(data);

        Assert.Equal(counts ? [$"{data} 5440"] : [], Look());
    }

    [Fact]
    public void DataInAnUnusualPlace_IsFoundByAResourceOrByItsServer()
    {
        var data = Create("srv/db", "CREATE DATABASE shop");
        Assert.Equal([$"{data} 5432"], Look(data));

        File.WriteAllText(_root.File("proc/7/comm"), "postgres\n");
        File.CreateSymbolicLink(_root.File("proc/7/cwd"), data);
        Assert.Equal([$"{data} 5432"], Look());
    }

    [Fact]
    public void SettingsThatAnAdoptionHasLeftBehind_DoNotCount()
    {
        Configure(_root.File("var/lib/postgresql/17/main"));
        File.WriteAllText(_root.File("etc/postgresql/17/main/start.conf"), "# Its data has moved to /pg\ndisabled\n");

        Assert.Empty(Look());
    }

    [Fact]
    public void DataOnADiskThatIsNotMounted_Counts()
    {
        Configure(_root.File("mnt/db"));

        Assert.Equal([$"{_root.File("mnt/db")} 5440"], Look());
    }

    private string[] Look(params string[] named) =>
        [.. PostgresData.Look(named, _root.Path).Amounts.Select(data => $"{data.Key} {data.Value}")];

    private void Configure(string data) => File.WriteAllText(
        $"{Directory.CreateDirectory(_root.File("etc/postgresql/17/main")).FullName}/postgresql.conf",
        $"data_directory = '{data}'\t# use data in another directory\nport = 5440\n#port = 1\n");

    private string Create(string place, string statement)
    {
        const string Script = """
            cd /usr/lib/postgresql; cd "$(ls | tail -1)/bin"
            ./initdb --no-sync --no-locale "$0"
            ./pg_ctl start -D "$0" -l "$0/log" -o "-F -c listen_addresses= -k $0"
            trap './pg_ctl stop -D "$0"' EXIT
            ./psql -X -h "$0" -c "$1" postgres
            """;
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root");
        Subprocess.Run("chown", "postgres", _root.Path).Succeeded();
        Subprocess.Run("runuser", "-u", "postgres", "--", "sh", "-ec", Script, _root.File(place), statement)
            .Succeeded();
        return _root.File(place);
    }
}

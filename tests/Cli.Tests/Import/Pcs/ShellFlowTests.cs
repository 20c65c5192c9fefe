using Microkernel.Model;

namespace Microkernel.Import.Tests.Pcs;

/// <summary>Which commands of a script are imported. In each, <c>new NAME</c> creates a resource.</summary>
public class ShellFlowTests
{
    private const string Start = "new() { pcs resource create $1 Dummy --no-default-ops; }\nnew first\n";

    [Theory]
    [InlineData("for n in a b c; do [ \"$n\" = a ] && continue; new $n; done")]
    [InlineData("for n in a b c; do if test $n = b; then break; fi; new $n; done; new last$n")]
    [InlineData("for n in a b; do for m in 1 2 3; do [ $m -lt 2 ] || continue 2; new $n$m; done; new $n; done")]
    [InlineData("f() { for n in a b; do new $n; return; done; new c; }; f; new d")]
    [InlineData("f() { if [ $1 = a ]; then return 0; fi; return 1; }; f a && new a; f b && new b; ! f c && new c")]
    [InlineData("V=2; if [ $V -ge 3 ]; then N=a; elif [[ $V == 2* ]]; then N=b; else N=c; fi; new $N")]
    [InlineData("for n in ab b c; do case $n in a*|c) new x$n;; *) new y$n;; esac; done")]
    [InlineData("E=; [ -z \"$E\" ] && new a; [[ -n $E ]] && new b || new c")]
    [InlineData(@"IFS=$'\n\t'; N=a; new $N; unset IFS; L='b c'; for n in $L; do new $n; done")]
    [InlineData("N=a; : ${N:=b}; new $N")]
    [InlineData("N=a; true | N=b; new $N")]
    public void Conditions_ThatTheFileDecides_GiveWhatBashRuns(string script)
    {
        var run = Subprocess.Run("bash", "-c", "pcs() { echo $3; }\n" + Start + script).Output;

        var result = Importer.Import(Start + script, "setup.sh");

        Assert.Equal(run.Split('\n', StringSplitOptions.RemoveEmptyEntries), Resources(result));
        Assert.All(result.Report, entry => Assert.Equal(ImportSeverity.Mapped, entry.Severity));
    }

    [Theory]
    [InlineData("for n in a; do ping $n || continue; new $n; done", "first a", "as if the condition held")]
    [InlineData("for n in a b; do new $n; ping $n && break; done", "first a b", "as if the condition held")]
    [InlineData("f() { pcs resource show a && return; new a; }; f", "first a", "as if the condition held")]
    [InlineData("if pcs status && true; then new a; else new b; fi", "first a b", "as if the condition held")]
    [InlineData("i=0; while ping x; do [ $i = 1 ] && new a; i=1; done", "first a", "as if the condition held")]
    [InlineData("V=1; . ./site; [ $V = 2 ] && new a", "first a", "the variables that they set")]
    [InlineData("[ -e /done ] && exit 0; new a", "first a", "may end here")]
    [InlineData("i=1; ((i++)); pcs resource create a$i Dummy", "first", "The variable i has no value")]
    [InlineData("for f in *.xml; do pcs resource create $f Dummy; done", "first", "The variable f has no value")]
    [InlineData("N=; : ${N:=b}; new a$N", "first", "The variable N has no value")]
    [InlineData("k=1; : $((k+=1)); new a$k", "first", "The variable k has no value")]
    [InlineData("declare -i k=1; k+=1; new a$k", "first", "The variable k has no value")]
    [InlineData("declare -l N; N=A; new $N", "first", "The variable N has no value")]
    [InlineData("L=a,b; IFS=,; new $L", "first", "has changed IFS")]
    [InlineData("new $(hostname)", "first", "setup.sh:3: left out")]
    [InlineData("said=$(pcs resource create a Dummy)", "first", "not followed")]
    public void WhatOnlyARunDecides_IsReported(string script, string resources, string remark)
    {
        var result = Importer.Import(Start + script, "setup.sh");

        Assert.Equal(resources.Split(' '), Resources(result));
        Assert.Contains(remark, result.ToText(), StringComparison.Ordinal);
    }

    private static IEnumerable<string> Resources(ImportResult result) =>
        result.Objects.Where(o => o.Resource is not null).Select(o => o.Name());
}

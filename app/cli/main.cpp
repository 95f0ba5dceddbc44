#include "app/cli/arguments.h"
#include "app/cli/memory_guard.h"
#include "app/cli/verbs.h"
#include "app/common/printable_output.h"
#include "app/common/version.h"
#include "engine/modules/modules.h"
#include "engine/scenario/parser/picture_flaws.h"

#include <algorithm>
#include <array>
#include <exception>
#include <iostream>
#include <utility>

namespace lightcone::cli {

namespace {

constexpr std::string_view simulatingJob = "Simulate protocols";
constexpr std::string_view inspectingJob = "Inspect a run";
constexpr std::string_view checkingJob = "Check logs and histories";
constexpr std::string_view testingJob = "Test your own program";
constexpr std::string_view askingJob = "Use and watch a running cluster";
constexpr std::string_view operatingJob = "Operate real nodes";

constexpr std::array theVerbs{
    Verb{simulatingJob, "protocols", "protocols [PROTOCOL] [--json]",
         "Lists the protocols with their parameters, requests, invariants and injected bugs.",
         &protocols},
    Verb{simulatingJob, "scenarios", "scenarios [PROTOCOL|PATH] [--json]",
         "Lists the scenarios that come with Lightcone.", &scenarios},
    Verb{simulatingJob, "run",
         "run SCENARIO… [--seed N] [--set KEY=VALUE]… [--record FILE] [--json]",
         "Runs scenarios to their end and checks their expectations.", &run},
    Verb{simulatingJob, "lesson",
         "lesson SCENARIO [--language LANGUAGE] [--offers] [--session PATH...] [--json]",
         "Shows a lesson's timing: when each text appears, and for how long.", &tellLesson},
    Verb{simulatingJob, "sweep",
         "sweep SCENARIO --crash NODE [--down TIME] [--while QUERY]… [--end QUERY]… [--json]",
         "Runs a scenario once for each point at which a node could crash.", &sweep},
    Verb{simulatingJob, "find",
         "find SCENARIO --where QUERY | --broken | --loses-write | --not-linearizable [--set "
         "KEY=VALUE]… [--crashes N …] "
         "[--duration TIME | --steps N] [-o FOUND.scenario] [--json]",
         "Searches for a failing run, and writes the shortest scenario that reproduces it.",
         &findRuns},
    Verb{simulatingJob, "experiment",
         "experiment SCENARIO [--vary KEY=A,B,C]… [--seeds N] [--measure NAME] [-o OUT] [--json]",
         "Runs a scenario with several values of a setting and many seeds, and reports which value "
         "performs best.",
         &runExperiment},
    Verb{inspectingJob, "explain", "explain FILE… [--all] [--no-reruns] [--request NAME] [--json]",
         "Explains what happened in a run, the impact on clients, and the cause.", &explain},
    Verb{inspectingJob, "show", "show FILE [--where QUERY] [--limit N] [--json]",
         "Lists the events of a trace or of a scenario's run.", &show},
    Verb{inspectingJob, "state", "state FILE --at EVENT|TIME [--node NODE] [--json]",
         "Shows the nodes' states right after an event, or at a time.", &state},
    Verb{inspectingJob, "when",
         "when FILE QUERY [--after EVENT|TIME | --before EVENT|TIME] [--json]",
         "Finds the first, next or previous moment at which a query becomes true.", &when},
    Verb{inspectingJob, "operations",
         "operations FILE [--sort latency] [--where QUERY] [--percentile P] [--limit N] [--json]",
         "Lists the clients' operations: how long each took, and where the time went.",
         &operations},
    Verb{inspectingJob, "stats", "stats FILE [--from TIME] [--to TIME] [--percentiles] [--json]",
         "Measures a run: latencies, throughput, messages, bytes, writes, outages.", &stats},
    Verb{inspectingJob, "compare",
         "compare A B [--left KEY=VALUE]… [--right KEY=VALUE]… [--first] [--json]",
         "Measures two runs side by side, and finds where they begin to differ.", &compare},
    Verb{inspectingJob, "replay", "replay FILE [--json]",
         "Reruns a simulation and compares it with its trace, event by event.", &replay},
    Verb{inspectingJob, "export",
         "export FILE [-o OUT] [--to FORMAT] [--where QUERY] [--from TIME] [--until TIME] "
         "[--request NAME] [--episode WHICH]",
         "Writes a run as a web page, a picture or data.", &exportTrace},
    Verb{checkingJob, "import",
         "import FILE… [-o OUT.lightcone] [--mapping FILE] [--expect LINE]… [--unread] "
         "[--propose] [--json]",
         "Reads logs, histories or traces of other programs, and checks them.", &importLogs},
    Verb{checkingJob, "check",
         "check FILE… [--model MODEL] [--initial VALUE]… [--timeout TIME] [--memory SIZE] "
         "[--order ORDER] [--json]",
         "Checks whether a trace or a Jepsen history is linearizable.", &checkHistory},
    Verb{testingJob, "host",
         "host --workload WORKLOAD [--nodes N] [--duration TIME] [--record FILE] [--json] -- "
         "PROGRAM…",
         "Runs your own program as the nodes of a cluster, and checks the run.", &hostNodes},
    Verb{testingJob, "test",
         "test -w WORKLOAD --bin PROGRAM [--node-count N] [--duration TIME] [--rate R] …",
         "Like 'host', but with the flags, defaults and exit status of 'maelstrom test'.",
         &testNodes, testMisused},
    Verb{testingJob, "challenge",
         "challenge [NAME [--watch] [--shrink FILE] [--record FILE] -- PROGRAM…] [--json]",
         "Lists the Gossip Glomers challenges, or runs your own program against one.",
         &runChallenge},
    Verb{testingJob, "follow", "follow FILE [--value N] [--json]",
         "Shows how one value propagated between the nodes of your program, and where it stopped.",
         &followValue},
    Verb{askingJob, "request", "request CLUSTER REQUEST… [--node NODE] [--json]",
         "Sends a request to real nodes (HOST:PORT[,HOST:PORT…] or a cluster file).", &request},
    Verb{askingJob, "load",
         "load CLUSTER [--clients N] [--mix MIX] [--rate R/s] [--duration TIME] [--history FILE] "
         "[--json]",
         "Generates load on real nodes, and measures latency and throughput.", &loadCluster},
    Verb{askingJob, "status", "status CLUSTER [--watch] [--json]",
         "Shows the leader, and each node's term, log, lag, disk, version and alarms.",
         &clusterStatus},
    Verb{askingJob, "watch",
         "watch ADDRESSES|LOGS… [--system SYSTEM] [--logs] [--duration TIME] [--json]",
         "Reports live what happens in a running cluster: Lightcone nodes, a real system or logs.",
         &watchCluster},
    Verb{operatingJob, "heal", "heal CLUSTER [FAULT]",
         "Removes all injected faults, or the given one.", &healCluster},
    Verb{operatingJob, "members", "members CLUSTER [--json]", "Lists the members of a cluster.",
         &listMembers},
    Verb{operatingJob, "member",
         "member add CLUSTER HOST:PORT | remove CLUSTER NAME | replace CLUSTER NAME [HOST:PORT]",
         "Changes the members of a running Raft cluster.", &changeMember},
    Verb{operatingJob, "snapshot", "snapshot CLUSTER FILE",
         "Saves all keys and values of a running cluster.", &snapshotCluster},
    Verb{operatingJob, "restore", "restore CLUSTER FILE",
         "Restores the keys and values of a snapshot into a new cluster.", &restoreCluster},
    Verb{operatingJob, "certify", "certify DIR [--days N]",
         "Renews the certificates that 'lightcone-node init' wrote.", &certifyCluster},
};

void usage(std::ostream& out)
{
    out << "Usage: lightcone-cli COMMAND …\n\n"
           "Runs, checks and converts runs of distributed protocols without a window.\n";
    std::string_view job;
    for (const auto& verb : theVerbs) {
        if (std::exchange(job, verb.job) != verb.job) {
            out << '\n' << job << ":\n";
        }
        out << "  " << verb.usage << "\n      " << verb.summary << '\n';
    }
    out << "\n"
           "For every command:\n"
           "  TIME has a unit: 200ms, 10s, 5m. A command that runs in real time takes --duration "
           "TIME.\n"
           "  SCENARIO and FILE may be the name of a lesson: the_leader_crashes, raft/figure_8.\n"
           "  A protocol name runs that protocol with its default workload: run raft, stats 2pc.\n"
           "  - in place of a file is the standard input or output.\n"
           "  --protocol-module FILE loads the module of your own protocol.\n";
    out << "\n"
           "  COMMAND --help lists a command's options. Exit status: 0 success, 1 an expectation "
           "or a replay failed or a history is not linearizable, 2 invalid usage or input, 3 "
           "undecided.\n";
}

int dispatch(const Arguments& arguments)
{
    const auto started = modules::start(arguments);
    if (!started) {
        std::cerr << "lightcone-cli: " << started.error().text() << '\n';
        return wrong;
    }
    for (const auto& refusal : modules::refusals()) {
        std::cerr << "lightcone-cli: " << refusal.text() << '\n';
    }
    for (const auto& diagnostic : scenario::parser::pictureDiagnostics()) {
        std::cerr << "lightcone-cli: " << diagnostic << '\n';
    }
    const auto& words = *started;
    if (words.empty()) {
        usage(std::cerr);
        return wrong;
    }
    const auto& first = words.front();
    if (first == "--help" || first == "-h") {
        usage(std::cout);
        return fine;
    }
    if (first == "--version") {
        std::cout << "lightcone-cli " << versionWithCommit() << "\n";
        return fine;
    }
    const bool helps = first == "help" && words.size() == 2;
    const auto& name = helps ? words[1] : first;
    const auto* verb = std::find_if(theVerbs.begin(), theVerbs.end(),
                                    [&](const Verb& known) { return known.name == name; });
    if (verb == theVerbs.end()) {
        std::cerr << "lightcone-cli: expected a command (";
        for (const auto& known : theVerbs) {
            std::cerr << (&known == theVerbs.data() ? "" : ", ") << known.name;
        }
        std::cerr << "), found '" << shownUnknownWord(name) << "'\n";
        return wrong;
    }
    const auto rest = helps ? Arguments{"--help"} : Arguments(words.begin() + 1, words.end());
    guardMemory(verb->name);
    return attempt(
        verb->name, [&] { return verb->run(rest); }, verb->refusal);
}

} // namespace

std::span<const Verb> verbs()
{
    return theVerbs;
}

} // namespace lightcone::cli

int main(int argc, char** argv)
{
    const lightcone::cli::Arguments arguments(argv + 1, argv + argc);
    const lightcone::Passwords passwords(arguments);
    const lightcone::PrintableOutput output(std::cout, passwords);
    const lightcone::PrintableOutput errors(std::cerr, passwords);
    try {
        const int status = lightcone::cli::dispatch(arguments);
        if (!std::cout.flush()) {
            std::cerr
                << "lightcone-cli: the standard output could not be written: is the disk full?\n";
            return lightcone::cli::wrong;
        }
        return status;
    } catch (const std::exception& error) {
        lightcone::cli::endIfOutOfMemory(error);
        std::cerr << "lightcone-cli: " << error.what() << '\n';
        return lightcone::cli::wrong;
    }
}

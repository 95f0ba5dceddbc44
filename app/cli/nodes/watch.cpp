#include "engine/real/systems/watch/watch.h"

#include "app/cli/arguments.h"
#include "app/cli/logs/watch_logs.h"
#include "app/cli/long_work.h"
#include "app/cli/nodes/cluster.h"
#include "app/cli/nodes/episode_feed.h"
#include "app/cli/numbers.h"
#include "app/common/passwords.h"
#include "engine/core/output_file.h"
#include "engine/explain/episodes/episode_log_reader.h"
#include "engine/real/cluster/admin/cluster_file.h"
#include "engine/real/cluster/source/connect.h"

#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/split.hpp>

#include <algorithm>
#include <bit>
#include <csignal>
#include <cstdlib>
#include <fmt/ranges.h>
#include <iostream>
#include <thread>

namespace lightcone::cli {

namespace {

using WatchedSession = Result<std::unique_ptr<session::Session>>;

template <class Plan>
void takeTlsFiles(const Options& given, Plan& plan)
{
    plan.caCertificate = given.find("authority").value_or(plan.caCertificate);
    plan.certificate = given.find("certificate").value_or(plan.certificate);
    plan.key = given.find("key").value_or(plan.key);
}

WatchedSession watchNodes(const Options& given, const std::string& where)
{
    real::cluster::ConnectPlan plan;
    if (isClusterFile(where)) {
        plan = required(real::cluster::readConnectPlan(where));
    } else {
        const auto addresses = withoutPassword(where);
        boost::split(plan.addresses, addresses, boost::is_any_of(", "));
    }
    plan.token = tokenOf(given).value_or(plan.token);
    takeTlsFiles(given, plan);
    plan.software = "lightcone-cli " LIGHTCONE_VERSION;
    return real::cluster::connect(plan, {});
}

/// Starts watching the addresses in `where`. They belong to a real system, such as etcd, if
/// --system or their URL scheme names that system.
WatchedSession openWatch(const Options& given, const std::string& where)
{
    const auto environment = [](const std::string& name) {
        const auto* value = std::getenv(name.c_str());
        return std::string(value != nullptr ? value : "");
    };
    const bool isUrl = where.contains("://");
    std::vector<std::string> known;
    // Two systems may share a URL scheme. So try first the systems that accept the whole URL,
    // including its path.
    auto all = real::systems::watchableSystems(environment);
    std::stable_partition(all.begin(), all.end(), [&](const auto& system) {
        return isUrl && real::systems::readEndpoints(system.id, where).has_value();
    });
    for (const auto& system : all) {
        known.push_back(system.id);
        // Match only the scheme here, so that the selected system can report what is wrong with the
        // rest of the URL.
        const auto endpoints =
            real::systems::readEndpoints(system.id, where.substr(0, where.find("://")) + "://host");
        if (given.has("system") ? given.get<std::string>("system") == system.id
                                : isUrl && endpoints && !endpoints->front().scheme.empty()) {
            auto plan = system.fromEnvironment;
            plan.system = system.id;
            plan.addresses = where;
            takeTlsFiles(given, plan);
            plan.credentials.user = given.find("user").value_or(plan.credentials.user);
            plan.group = given.find("group").value_or(plan.group);
            plan.findsMembers = !given.has("only");
            return real::systems::watchSystem(plan, {});
        }
    }
    std::ranges::sort(known);
    if (given.has("system")) {
        return fail(fmt::format("expected {} for --system, found '{}'", fmt::join(known, " or "),
                                given.get<std::string>("system")));
    }
    for (const auto* option : {"user", "group", "only"}) {
        if (given.has(option)) {
            return fail(fmt::format("--{} needs --system", option));
        }
    }
    if (std::error_code ignored; std::filesystem::is_socket(where, ignored)) {
        return fail("a socket needs --system");
    }
    // The address may hold a password, so the error does not repeat it.
    return !isUrl
        ? watchNodes(given, where)
        : fail(fmt::format("expected HOST:PORT, or an address of {}", fmt::join(known, " or ")));
}

/// Returns a warning if the feed is incomplete or lags behind the nodes, or else an empty string.
std::string limitsOfWatch(const session::FollowStatus& following)
{
    using Kind = session::FollowStatus::Kind;
    const auto size = [](std::uint64_t bytes) { return bytesText(static_cast<double>(bytes)); };
    if (following.kind == Kind::PollsOnly) {
        return (following.bytes == 0 ? "the steps of a node cannot be replayed"
                                     : fmt::format("the nodes hold {}, more than {}",
                                                   size(following.bytes), size(following.maxBytes)))
            + ", so only the nodes' status is polled: messages and checks are not available";
    }
    if (following.kind == Kind::PollsFirst) {
        return "only the nodes' status is polled until their steps have arrived";
    }
    // Round the lag down to a power of two, so that the warning changes only when the lag doubles.
    const auto seconds = static_cast<std::uint64_t>(following.lag / std::chrono::seconds(1));
    return seconds == 0 ? ""
                        : fmt::format("at least {} s behind the nodes", std::bit_floor(seconds));
}

/// Prints episodes as they happen, also during outages, until `lasts` has passed, the output is
/// closed or all logs have ended.
Result<void> printEpisodes(session::Session& watched, Duration lasts, const Options& given)
{
    using Clock = std::chrono::steady_clock;
    explain::episodes::EpisodeLogReader reader;
    EpisodeFeed feed(std::cout, given.has("json"));
    const bool followsLogs = asksToFollow(given);
    std::map<std::string, std::string> logStates;
    const auto begun = Clock::now();
    std::string limits;
    for (bool isLast = false; !isLast && std::cout.flush();) {
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
        const auto snapshot = watched.snapshot();
        const bool stopped = snapshot.status.kind == session::Status::Kind::Stopped;
        const bool hasEnded = followsLogs && snapshot.finished;
        isLast = stopped || hasEnded || wasInterrupted() || Clock::now() - begun >= lasts;
        if (followsLogs) {
            printLogStates(snapshot, given, logStates);
        }
        if (const auto now = limitsOfWatch(snapshot.following); std::exchange(limits, now) != now) {
            std::cerr << "lightcone-cli watch: "
                      << (now.empty() ? "up to date with the nodes' steps" : now) << '\n';
        }
        if (!snapshot.branches.empty() && snapshot.branch().events > 0
            && (!followsLogs || !snapshot.branch().trace->about().members.empty())) {
            while (!reader.read(snapshot.branch())) { }
            const auto episodeLog = reader.episodeLog();
            feed.printUpdates(episodeLog,
                              explain::incidents::outlineOf(reader.finder(), episodeLog),
                              *snapshot.branch().trace, Clock::now() - begun, isLast);
        }
        if (stopped || (hasEnded && !snapshot.problem.empty())) {
            return fail(stopped ? snapshot.status.detail : snapshot.problem);
        }
    }
    return {};
}

} // namespace

int watchCluster(const Arguments& arguments)
{
    const auto text = [] { return options::value<std::string>(); };
    Options given("watch");
    given.add()("system", text(),
                "the real system at the addresses; without this option or a URL scheme, Lightcone "
                "nodes are assumed")(
        "for", text(), "stop after this time, such as 10s; by default, run until Ctrl+C")(
        "json", "print one JSON object per line");
    given.add()("authority", text(), "TLS: the cluster's CA certificate (PEM file)")(
        "certificate", text(), "TLS: the client certificate (PEM file)")(
        "key", text(), "TLS: the client's private key (PEM file)")(
        "token-file", text(), "without TLS: the file with the operator's token");
    given.add()("user", text(),
                "user name for a real system; the password comes from the environment variables of "
                "that system's client")("group", text(),
                                        "the part of a real system to show, if it has several")(
        "only",
        "poll only the given addresses; by default, the other members are polled too, but with a "
        "password only if --authority certifies them");
    addFollowOptions(given);
    given.add()("record", text(), "on exit, write the retained events to a .lightcone file");
    given.addPositionalList("words");
    given.parse(arguments);
    const auto where = given.list("words");
    const bool followsLogs = asksToFollow(given);
    if (where.empty() && !followsLogs) {
        refuse("expected an observer's cluster.toml, HOST:PORT[,HOST:PORT…] or logs");
    }
    const auto lasts = given.has("for") ? durationOf(given, "for") : Duration::max();
    const auto record = given.find("record");
    if (record) {
        refuseIfOutputIsInput(*record, "--record", where);
        // Fail now if the file cannot be written, not after hours.
        if (!isWrittenDirectly(*record)) {
            required(OutputFile::open(*record));
        }
    }
    const auto watched = followsLogs
        ? watchLogs(given)
        : required(openWatch(given, fmt::format("{}", fmt::join(where, " "))));
    std::optional<InterruptGuard> interrupts;
    if (record) {
        interrupts.emplace(InterruptGuard::SecondSignal::EndsProgram);
        // When the terminal closes, the process that reads our output exits too. Ignore SIGPIPE, so
        // that the trace is still saved.
        std::signal(SIGPIPE, SIG_IGN);
    }
    auto printed = printEpisodes(*watched, lasts, given);
    if (record) {
        required(watched->save(*record, {}));
    }
    required(std::move(printed));
    return exitSuccess;
}

} // namespace lightcone::cli

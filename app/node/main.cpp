#include "app/common/option_style.h"
#include "app/common/printable_output.h"
#include "app/common/version.h"
#include "app/common/wrong_input.h"
#include "app/node/first_start.h"
#include "app/node/init.h"
#include "app/node/logging.h"
#include "app/node/repair.h"
#include "app/node/settings.h"
#include "engine/modules/modules.h"
#include "engine/real/cluster/admin/cluster_file.h"
#include "engine/real/cluster/host/advice/advice.h"
#include "engine/real/cluster/host/daemon.h"
#include "engine/real/cluster/round_trip.h"

#include <boost/asio/error.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/program_options.hpp>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <exception>
#include <filesystem>
#include <iostream>
#include <new>
#include <string>
#include <sys/resource.h>
#include <system_error>
#include <thread>
#include <unistd.h>
#include <vector>

namespace lightcone::node_program {
namespace {

namespace options = boost::program_options;

constexpr int fine = 0;
constexpr int failed = 1; ///< the node had to stop because of an error
constexpr int wrong = 2; ///< wrong usage or configuration

constexpr auto software = "lightcone " LIGHTCONE_VERSION;

int complain(const Error& error)
{
    std::cerr << "lightcone-node: " << error.text() << '\n';
    return wrong;
}

void warn(const std::string& text)
{
    std::cerr << "lightcone-node: warning: " << text << '\n';
}

using Arguments = std::vector<std::string>;

Arguments listOf(const options::variables_map& given, const std::string& name)
{
    return given.count(name) != 0 ? given[name].as<Arguments>() : Arguments{};
}

/// Returns the option's value, or an empty string if the option is missing.
std::string textOf(const options::variables_map& given, const std::string& name)
{
    return given.count(name) != 0 ? given[name].as<std::string>() : std::string();
}

/// Splits "key=value" at the first '='.
std::pair<std::string, std::string> pairOf(const std::string& text, std::string_view what)
{
    const auto equals = text.find('=');
    if (equals == 0 || equals == std::string::npos) {
        refuse("expected " + std::string(what) + ", found '" + text + "'");
    }
    return std::pair(text.substr(0, equals), text.substr(equals + 1));
}

auto text(const char* shown)
{
    return options::value<std::string>()->value_name(shown);
}

auto texts(const char* shown)
{
    return options::value<Arguments>()->value_name(shown);
}

options::options_description nodeOptions()
{
    options::options_description all("Options");
    auto add = all.add_options();
    add("config,c", text("FILE"), "the node's configuration file; options override it");
    add("protocol", text("NAME"), "the protocol: raft, …");
    add("set", texts("KEY=VALUE"), "set a protocol parameter");
    add("cluster", text("NAME"), "the cluster's name");
    add("cluster-id", text("ID"), "the cluster's id, which 'init' generated");
    add("id", text("NAME"), "this member's name, such as n1");
    add("member", texts("NAME=HOST:PORT[,HOST:PORT]"),
        "a member's peer address and control address; repeat for each member");
    add("peer", text("HOST:PORT"), "where to listen for peers and clients");
    add("control", text("HOST:PORT"),
        "where to listen for control connections from Lightcone and lightcone-cli");
    add("metrics", text("HOST:PORT"), "where to listen for Prometheus; off by default");
    add("data", text("DIR"), "the data directory");
    add("state-dir", text("DIR"),
        "where the node records its first start, outside the data volume; default: next to the "
        "configuration file; required for a first start without --config");
    add("authority", text("FILE"), "TLS: the CA certificate (PEM file)");
    add("certificate", text("FILE"), "TLS: the node's certificate (PEM file)");
    add("key", text("FILE"), "TLS: the node's private key (PEM file)");
    add("token-file", text("FILE"),
        "without TLS: the file with an operator's token, which the control port then requires");
    add("allow-faults", "allow operators to inject faults into this node");
    add("log-level", text("LEVEL"), "debug, info, warning or error");
    add("log-format", text("FORMAT"), "text or json, on stderr");
    add("help,h", "show this help and exit");
    add("version", "show the version and exit");
    return all;
}

options::options_description repairOptions(const RepairCommand& verb)
{
    auto all = nodeOptions();
    auto add = all.add_options();
    add("yes", "do not ask for confirmation when data may be lost");
    if (verb.name == "inspect") {
        add("dump", "also show everything that the protocol has stored, as JSON");
    } else if (verb.name == "snapshot") {
        add("output,o", text("FILE"), "the file to write");
        add("force", "let the snapshot replace a file that is not a snapshot");
    } else if (verb.name == "recover") {
        add("alone", "Raft: continue as the only member");
    }
    return all;
}

options::options_description initOptions()
{
    constexpr std::uint16_t usualPort = 7100;
    options::options_description all("Options");
    auto add = all.add_options();
    add("protocol", text("NAME")->default_value("raft"), "the protocol of the cluster");
    add("nodes", options::value<std::uint32_t>()->value_name("N"),
        "number of nodes, if the protocol has that parameter; with several hosts, the default is "
        "one node per host");
    add("set", texts("KEY=VALUE"), "set a protocol parameter");
    add("dir", text("DIR"), "the new or empty directory to write to");
    add("cluster", text("NAME"), "the cluster's name; default: the protocol's name");
    add("cluster-id", text("ID"),
        "the id of an existing cluster, to issue new certificates for it");
    add("host", texts("HOST[,HOST…]"),
        "the host of each node in order; with --nodes the last one is used for the rest "
        "(127.0.0.1)");
    add("round-trip", text("TIME"),
        "the longest round trip between the hosts, from which the timeouts are derived; default: "
        "150ms for non-loopback hosts");
    add("same-ports", "every machine uses the same ports");
    add("service", "print commands that install the nodes as systemd services");
    add("base-port", options::value<std::uint16_t>()->value_name("N")->default_value(usualPort),
        "peer ports are numbered upwards from this port; control ports are 100 higher");
    add("no-tls", "use no certificates: listen on loopback only, with a token");
    add("allow-faults", "allow operators to inject faults into the nodes");
    add("help,h", "show this help and exit");
    return all;
}

void takeMembers(const options::variables_map& given, RawSettings& requested)
{
    const auto members = listOf(given, "member");
    if (members.empty()) {
        return;
    }
    requested.members.clear();
    requested.membersAt.reset();
    for (const auto& each : members) {
        auto pair = pairOf(each, "--member NAME=HOST:PORT[,HOST:PORT]");
        real::cluster::MemberAddress member;
        member.name = pair.first;
        const auto comma = pair.second.find(',');
        member.peer = pair.second.substr(0, comma);
        if (comma != std::string::npos) {
            member.control = pair.second.substr(comma + 1);
        }
        for (const auto& address : {member.peer, member.control}) {
            if (auto read = real::cluster::parseAddress(address); !address.empty() && !read) {
                refuse("--member " + member.name + ": " + read.error().message);
            }
        }
        requested.members.push_back(std::move(member));
    }
}

/// Applies the command-line options, which override the configuration file.
void takeFlags(const options::variables_map& given, RawSettings& requested)
{
    for (const auto& [name, into] :
         {std::pair("protocol", &requested.protocol), std::pair("cluster", &requested.cluster),
          std::pair("cluster-id", &requested.clusterId), std::pair("id", &requested.id),
          std::pair("peer", &requested.peer), std::pair("control", &requested.control),
          std::pair("metrics", &requested.metrics), std::pair("data", &requested.data),
          std::pair("token-file", &requested.tokenFile),
          std::pair("log-level", &requested.logLevel),
          std::pair("log-format", &requested.logFormat)}) {
        if (given.count(name) != 0) {
            *into = RawSetting{given[name].as<std::string>()};
        }
    }
    for (const auto& [name, into] : {std::pair("authority", &requested.tls.authority),
                                     std::pair("certificate", &requested.tls.certificate),
                                     std::pair("key", &requested.tls.key)}) {
        if (given.count(name) != 0) {
            *into = given[name].as<std::string>();
        }
    }
    const auto& tls = requested.tls;
    if (tls.certificate.empty() == tls.isConfigured() || tls.key.empty() == tls.isConfigured()) {
        refuse("TLS needs --authority, --certificate and --key together");
    }
    for (const auto& each : listOf(given, "set")) {
        const auto pair = pairOf(each, "--set KEY=VALUE");
        requested.parameters.emplace_back(pair.first, RawSetting{pair.second});
    }
    if (given.count("allow-faults") != 0) {
        requested.allowFaults = true;
    }
    takeMembers(given, requested);
}

real::cluster::DaemonPlan planOf(const Settings& settings)
{
    auto plan = static_cast<const real::cluster::DaemonPlan&>(settings);
    plan.software = software;
    if (!settings.tlsFiles.isConfigured()) {
        return plan;
    }
    plan.tls = required(real::cluster::openTls(settings.tlsFiles));
    const auto& own = *plan.tls;
    const auto misfit = [&](std::string message) {
        refuse(std::move(message), settings.tlsFiles.certificate);
    };
    if (own.role != real::cluster::Role::Peer) {
        misfit("a node needs a certificate whose OU is 'peer'");
    }
    if (own.name != settings.name) {
        misfit("the certificate was issued for '" + own.name + "', but this node is "
               + settings.name);
    }
    if (own.cluster != settings.cluster) {
        misfit("the certificate was issued for cluster '" + own.cluster + "', but this cluster is '"
               + settings.cluster + "'");
    }
    if (!own.clusterId.empty() && !settings.clusterId.empty()
        && own.clusterId != settings.clusterId) {
        misfit("the certificate was issued for another cluster named '" + own.cluster
               + "': its id is " + own.clusterId + ", not " + settings.clusterId);
    }
    return plan;
}

/// Waits a short time until all connections have sent their last frames.
class Shutdown
{
public:
    Shutdown(boost::asio::io_context& io, const real::cluster::Daemon& daemon)
        : m_io(io)
        , m_daemon(daemon)
        , m_timer(io)
    {
    }

    void wait()
    {
        constexpr int maximum = 50;
        if (m_daemon.connectionCount() == 0 || ++m_waits > maximum) {
            m_io.stop();
            return;
        }
        m_timer.expires_after(std::chrono::milliseconds(10));
        m_timer.async_wait([this](const boost::system::error_code&) { wait(); });
    }

private:
    boost::asio::io_context& m_io;
    const real::cluster::Daemon& m_daemon;
    boost::asio::steady_timer m_timer;
    int m_waits = 0;
};

/// Returns true if the error may be transient, so that the configuration need not change. Examples
/// are a full disk, a port in use, or a name that does not resolve yet. This function recognises
/// them by the system's message at the end of the error's text.
bool mayPass(const Error& error)
{
    for (const auto reason : {ENOSPC, EDQUOT, EADDRINUSE, EADDRNOTAVAIL, EMFILE, ENFILE, ENOMEM}) {
        if (error.message.ends_with(std::generic_category().message(reason))) {
            return true;
        }
    }
    using boost::asio::error::make_error_code;
    return error.message.ends_with(make_error_code(boost::asio::error::host_not_found).message())
        || error.message.ends_with(
            make_error_code(boost::asio::error::host_not_found_try_again).message());
}

Result<std::unique_ptr<real::cluster::Daemon>> openPatiently(boost::asio::io_context& io,
                                                             const real::cluster::DaemonPlan& plan,
                                                             const real::cluster::Log& log)
{
    constexpr int maxAttempts = 30;
    std::string text;
    for (int attempt = 1;; ++attempt) {
        auto daemon = real::cluster::Daemon::open(io.get_executor(), plan, log);
        if (daemon || !mayPass(daemon.error()) || attempt == maxAttempts) {
            return daemon;
        }
        if (auto why = daemon.error().text(); why != text) {
            log(real::cluster::LogLevel::Warning, "cannot start yet", {{"why", why}});
            text = std::move(why);
        }
        std::this_thread::sleep_for(std::chrono::seconds(1));
    }
}

/// Raises the limit on open files, and limits the connections so that some file descriptors always
/// remain for storage. The usual soft limit of 1,024 matters only to programs that call select();
/// see systemd.exec(5).
void keepDescriptorsForTheDisk(real::cluster::TransportSettings& settings)
{
    constexpr rlim_t kept = 128;
    constexpr rlim_t enough = 65536;
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) {
        return;
    }
    const auto before = limit.rlim_cur;
    limit.rlim_cur = std::max(before, std::min(limit.rlim_max, enough));
    if (::setrlimit(RLIMIT_NOFILE, &limit) != 0) {
        limit.rlim_cur = before;
    }
    // The peer port and the control port each get half of the remaining descriptors.
    const auto each = (std::max(limit.rlim_cur, 2 * kept) - kept) / 2;
    settings.maxConnections = std::min<std::size_t>(settings.maxConnections, each);
}

/// Ends the process when memory runs out; any thread may call this. Does not unwind the stack,
/// because a half-finished step must not reach the disk. The log on disk is designed to survive
/// such a crash.
[[noreturn]] void endWithoutMemory()
{
    constexpr std::string_view text = "lightcone-node: the node cannot continue: out of memory\n";
    [[maybe_unused]] const auto written = ::write(STDERR_FILENO, text.data(), text.size());
    ::_exit(failed);
}

/// Appends repair advice to `why` if the data directory is marked as outdated.
std::string withAdvice(const std::string& why, const Settings& settings)
{
    using namespace real::cluster;
    const auto identity = storedIdentity(posixFilesystem(), settings.directory);
    if (!identity || identity->outdated.empty()) {
        return why;
    }
    return refusalFacts(why) + "; "
        + adviceFor(diagnosisOfMark(identity->outdated), settings.repairAbilities());
}

/// Appends the command that the operator should run next to an error about the data directory.
Error withRepairHint(Error error, const Settings& settings, const std::string& again)
{
    if (error.message.starts_with(settings.directory) && !mayPass(error)
        && error.code != Error::Code::InUse) {
        error.message =
            withAdvice(error.message, settings) + "; next: lightcone-node inspect " + again;
    }
    return error;
}

/// Runs the node until a signal arrives or its disk fails.
int serve(const Settings& settings, const std::string& again, const PasswordRedactor& passwords)
{
    std::set_new_handler(endWithoutMemory);
    // The process that reads the log output may exit before the node does.
    static_cast<void>(std::signal(SIGPIPE, SIG_IGN));
    auto plan = planOf(settings);
    if (const auto hasData = checkFirstStart(settings, again); !hasData) {
        return complain(hasData.error());
    }
    const auto log = openLog(settings, passwords);
    if (!settings.notice.empty()) {
        log(real::cluster::LogLevel::Warning, "the configuration is outdated",
            {{"why", settings.notice}});
    }
    // All work except disk syncs runs on one thread.
    boost::asio::io_context io(1);
    keepDescriptorsForTheDisk(plan.transport);
    auto daemon = openPatiently(io, plan, log);
    if (!daemon) {
        complain(withRepairHint(daemon.error(), settings, again));
        return mayPass(daemon.error()) ? failed : wrong;
    }
    if (const auto noted = recordFirstStart(settings); !noted) {
        log(real::cluster::LogLevel::Warning, "cannot record its start",
            {{"why", noted.error().text()},
             {"next", "give --state-dir a writable folder outside the data volume"}});
    }
    int status = fine;
    boost::asio::signal_set signals(io, SIGTERM, SIGINT);
    Shutdown shutdown(io, **daemon);
    const auto leave = [&] {
        boost::system::error_code ignored;
        signals.cancel(ignored);
        shutdown.wait();
    };
    (*daemon)->onCrash = [] { ::kill(::getpid(), SIGKILL); };
    (*daemon)->onFailed = [&](const Error& error) {
        log(real::cluster::LogLevel::Error, "the node cannot continue", {{"why", error.text()}});
        status = failed;
        leave();
    };
    (*daemon)->onExcluded = [&](const Error& error) {
        log(real::cluster::LogLevel::Error, "the node cannot take part",
            {{"why", withAdvice(error.text(), settings)},
             {"next", "lightcone-node inspect " + again}});
        status = wrong;
        leave();
    };
    signals.async_wait([&](const boost::system::error_code& cancelled, int signal) {
        if (!cancelled) {
            const std::string why = signal == SIGTERM ? "SIGTERM" : "SIGINT";
            log(real::cluster::LogLevel::Info, "leaving", {{"why", why}});
            (*daemon)->stop(why);
            leave();
        }
    });
    (*daemon)->begin(settings.members);
    const auto control = (*daemon)->controlAddress();
    log(real::cluster::LogLevel::Info, "serving",
        {{"protocol", settings.protocol->card().id},
         {"cluster", settings.cluster},
         {"boot", std::to_string((*daemon)->host().incarnation())},
         {"peer", (*daemon)->peerAddress().text()},
         {"control", control ? control->text() : "none"},
         {"tls", settings.tlsFiles.isConfigured() ? "on" : "off"},
         {"faults", settings.allowFaults ? "allowed" : "refused"}});
    io.run();
    daemon->reset();
    log(real::cluster::LogLevel::Info, "left");
    return status;
}

/// Runs the repair command `verb`, or runs the node itself if `verb` is nullptr.
int run(const options::variables_map& given, const RepairCommand* verb,
        const PasswordRedactor& passwords)
{
    RawSettings requested;
    if (given.count("config") != 0) {
        requested = readNodeFile(textOf(given, "config"));
    }
    takeFlags(given, requested);
    auto settings = resolveSettings(requested);
    settings.stateDirectory = textOf(given, "state-dir");
    settings.keepsStateWithConfig = settings.stateDirectory.empty() && given.count("config") != 0;
    if (settings.keepsStateWithConfig) {
        settings.stateDirectory = std::filesystem::absolute(textOf(given, "config")).parent_path();
    }
    const auto again = nodeOptionsText(textOf(given, "config"), textOf(given, "data"));
    if (verb == nullptr) {
        try {
            return serve(settings, again, passwords);
        } catch (const std::exception& error) {
            // For example, the system had no memory for a thread. Such a failure is not a
            // configuration error.
            complain(fail(std::string("the node cannot continue: ") + error.what()));
            return failed;
        }
    }
    if (!settings.notice.empty()) {
        warn(settings.notice);
    }
    verb->work({settings, again, given.count("yes") != 0, given.count("alone") != 0,
                given.count("dump") != 0, textOf(given, "output"), textOf(given, "config"),
                given.count("force") != 0});
    return fine;
}

/// Reads the options that say on which hosts the nodes of a new cluster run.
void takeMachines(const options::variables_map& given, InitOptions& requested)
{
    for (const auto& list : listOf(given, "host")) {
        for (std::size_t begin = 0; begin <= list.size();) {
            const auto end = std::min(list.find(',', begin), list.size());
            if (end == begin) {
                refuse("--host: expected hosts such as a,b,c, found '" + list + "'");
            }
            requested.hosts.push_back(list.substr(begin, end - begin));
            begin = end + 1;
        }
    }
    requested.samePorts = given.count("same-ports") != 0;
    requested.asService = given.count("service") != 0;
    requested.program = program_invocation_name;
    if (given.count("round-trip") != 0) {
        const auto& word = given["round-trip"].as<std::string>();
        const auto time = parseDuration(word);
        if (!time || *time <= Duration::zero() || *time > real::cluster::longestRoundTrip) {
            refuse("--round-trip: expected a time greater than 0 and at most 1s, such as 250ms, "
                   "found '"
                   + word + "'");
        }
        requested.roundTrip = *time;
    }
}

int init(const options::variables_map& given)
{
    if (given.count("dir") == 0) {
        refuse("expected a directory: lightcone-node init --dir DIR");
    }
    InitOptions requested;
    requested.protocol = given["protocol"].as<std::string>();
    requested.directory = given["dir"].as<std::string>();
    requested.basePort = given["base-port"].as<std::uint16_t>();
    takeMachines(given, requested);
    requested.tls = given.count("no-tls") == 0;
    requested.allowFaults = given.count("allow-faults") != 0;
    requested.name = textOf(given, "cluster");
    requested.id = textOf(given, "cluster-id");
    if (given.count("nodes") != 0) {
        requested.nodes = given["nodes"].as<std::uint32_t>();
        if (requested.nodes == 0) {
            refuse("--nodes: expected at least 1");
        }
    }
    for (const auto& each : listOf(given, "set")) {
        requested.parameters.push_back(pairOf(each, "--set KEY=VALUE"));
    }
    const auto made = makeCluster(requested);
    for (const auto& line : made.summary) {
        std::cout << line << '\n';
    }
    for (const auto& warning : made.warnings) {
        warn(warning);
    }
    std::cout << (made.commands.empty() ? "" : "\n");
    for (const auto& line : made.commands) {
        std::cout << line << '\n';
    }
    return fine;
}

/// Returns true if the option's value must not be redacted, because a valid value can look like it
/// contains a password. For any other option, such a value is invalid anyway.
bool needsWholeValue(const std::string& option, const std::string& value)
{
    if (option == "member") { // A member's name may be "password".
        const auto addresses = value.substr(value.find('=') + 1);
        return withoutPassword(addresses) == addresses && !value.contains('@')
            && real::cluster::parseAddress(addresses.substr(0, addresses.find(',')));
    }
    std::error_code ignored;
    return option == "set" || option == "data" || option == "state-dir" || option == "dir"
        || option == "output" || std::filesystem::exists(value, ignored);
}

/// Parses the options, and redacts passwords in their values at once. An error message may quote
/// only a part of a value, in which a later filter could not recognise the password.
options::variables_map readOptions(const Arguments& arguments,
                                   const options::options_description& known)
{
    options::variables_map given;
    try {
        // Positional arguments are errors.
        const options::positional_options_description none;
        auto parsed = options::command_line_parser(arguments)
                          .options(known)
                          .positional(none)
                          .style(fullOptionNames)
                          .run();
        for (auto& option : parsed.options) {
            for (auto& value : option.value) {
                value = needsWholeValue(option.string_key, value) ? value : withoutPassword(value);
            }
        }
        options::store(parsed, given);
    } catch (const options::unknown_option& error) {
        refuse("unrecognised option '" + redactUnknownArgument(error.get_option_name())
               + "'; --help shows the options");
    } catch (const options::error& error) {
        refuse(std::string(error.what()) + "; --help shows the options");
    }
    return given;
}

int main(const Arguments& arguments, const PasswordRedactor& passwords)
{
    auto words = required(modules::loadAtStartup(arguments));
    for (const auto& refusal : modules::loadErrors()) {
        complain(refusal);
    }
    const bool initializes = !words.empty() && words.front() == "init";
    const auto* repair = words.empty() ? nullptr : findRepairCommand(words.front());
    if (initializes || repair != nullptr) {
        words.erase(words.begin());
    }
    const auto known = initializes ? initOptions()
        : repair != nullptr        ? repairOptions(*repair)
                                   : nodeOptions();
    const auto given = readOptions(words, known);
    if (given.count("help") != 0) {
        std::cout << (initializes ? "Usage: lightcone-node init --dir DIR [OPTION…]\nWrites the "
                                    "configurations and certificates of a new cluster.\n\n"
                                  : "Usage: lightcone-node --config FILE [OPTION…]\n"
                                    "       lightcone-node init --dir DIR [OPTION…]\n"
                                    "       lightcone-node COMMAND --config FILE [OPTION…]\n"
                                    "Runs one node of a distributed protocol. 'init' writes the "
                                    "configurations of a new cluster.\n"
                                    "These commands are for a stopped node:\n"
                              + repairHelp() + "\n")
                  << known << "  --protocol-module FILE  loads the plug-in of your own protocol\n"
                  << "\nExit status: 0 success, 1 the node had to stop, 2 invalid usage or "
                     "configuration.\n";
        return fine;
    }
    if (given.count("version") != 0) {
        std::cout << "lightcone-node " << versionWithCommit() << "\n";
        return fine;
    }
    if (!initializes && words.empty()) {
        refuse("expected --config FILE, or flags; --help shows them");
    }
    return initializes ? init(given) : run(given, repair, passwords);
}

} // namespace
} // namespace lightcone::node_program

int main(int argc, char** argv)
{
    const std::vector<std::string> arguments(argv + 1, argv + argc);
    const lightcone::PasswordRedactor passwords(arguments);
    const lightcone::PrintableOutput output(std::cout, passwords);
    const lightcone::PrintableOutput errors(std::cerr, passwords);
    try {
        return lightcone::node_program::main(arguments, passwords);
    } catch (const lightcone::WrongInput& refused) {
        return lightcone::node_program::complain(refused.error);
    } catch (const std::exception& error) {
        std::cerr << "lightcone-node: " << error.what() << '\n';
        return lightcone::node_program::wrong;
    }
}

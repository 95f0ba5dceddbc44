#include "engine/real/cluster/source/local_cluster.h"

#include "engine/modules/modules.h"
#include "engine/real/cluster/admin/cluster_file.h"
#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/transport/port_range.h"
#include "engine/real/support/process/process.h"

#include <charconv>
#include <map>
#include <mutex>
#include <thread>

namespace lightcone::real::cluster {

namespace {

using support::process::Process;

/// One run of lightcone-node.
struct NodeProcess
{
    std::unique_ptr<Process> running;
    std::string lastLine{};

    /// Reads the process's output. Returns false once the process has exited.
    bool pollOutput()
    {
        while (running->nextLine()) { }
        while (auto line = running->nextStderrLine()) {
            if (!line->empty()) {
                lastLine = std::move(*line);
            }
        }
        return !running->exitStatus();
    }

    bool endsBefore(Instant deadline)
    {
        while (pollOutput() && steadyNow() < deadline) {
            Process::wait(std::array{running.get()}, std::chrono::milliseconds(10));
        }
        return !pollOutput();
    }
};

Result<NodeProcess> runNodeProgram(const LocalClusterPlan& plan, std::vector<std::string> arguments)
{
    for (auto& word : modules::moduleFlags()) {
        arguments.push_back(std::move(word));
    }
    auto started = Process::start({plan.program, std::move(arguments), "."});
    return started ? Result<NodeProcess>(NodeProcess{std::move(*started)}) : started.error();
}

Result<void> initialize(const LocalClusterPlan& plan, const PortRange& ports)
{
    std::vector<std::string> arguments{"init", "--protocol", plan.protocol, "--allow-faults"};
    arguments.insert(arguments.end(),
                     {"--dir", plan.directory, "--base-port", std::to_string(ports.base())});
    if (plan.nodes != 0) {
        arguments.insert(arguments.end(), {"--nodes", std::to_string(plan.nodes)});
    }
    auto init = runNodeProgram(plan, std::move(arguments));
    if (!init) {
        return init.error();
    }
    if (!init->endsBefore(steadyNow() + std::chrono::seconds(20))) {
        return fail("'lightcone-node init' did not end within 20 s");
    }
    const auto [status, signal] = *init->running->exitStatus();
    return status == 0 && signal == 0
        ? Result<void>()
        : fail(init->lastLine.empty() ? "'lightcone-node init' has failed" : init->lastLine);
}

/// Starts, kills and monitors the node processes. This needs a dedicated thread, because a child
/// process is killed when the thread that started it ends.
class LocalCluster final : public ProcessSupervisor
{
public:
    LocalCluster(LocalClusterPlan plan, std::optional<PortRange> ports)
        : m_plan(std::move(plan))
        , m_ports(std::move(ports))
        , m_thread([this](const std::stop_token& stop) { supervise(stop); })
    {
    }

    void kill(const std::string& node) override { order(node, false); }
    void start(const std::string& node) override { order(node, true); }

private:
    using Orders = std::vector<std::pair<std::string, bool>>;

    void order(const std::string& node, bool runs)
    {
        const std::lock_guard lock(m_mutex);
        m_orders.emplace_back(node, runs);
    }

    Orders takeOrders()
    {
        const std::lock_guard lock(m_mutex);
        return std::exchange(m_orders, {});
    }

    void notifyEnded(const std::string& node, bool killed, const std::string& why) const
    {
        if (m_plan.onEnded) {
            m_plan.onEnded(node, killed, why);
        }
    }

    void supervise(const std::stop_token& stop)
    {
        std::map<std::string, NodeProcess> nodes;
        while (!stop.stop_requested()) {
            for (const auto& [node, runs] : takeOrders()) {
                const auto configuration = m_plan.directory / node / "node.toml";
                if (!runs) {
                    nodes.erase(node);
                } else if (nodes.contains(node)) {
                    continue;
                } else if (auto made = runNodeProgram(m_plan, {"--config", configuration})) {
                    nodes.emplace(node, std::move(*made));
                } else {
                    notifyEnded(node, false, made.error().message);
                }
            }
            std::vector<Process*> running;
            for (auto each = nodes.begin(); each != nodes.end();) {
                auto& child = each->second;
                if (child.pollOutput()) {
                    running.push_back(child.running.get());
                    ++each;
                } else {
                    notifyEnded(each->first, child.running->exitStatus()->signal != 0,
                                child.lastLine);
                    each = nodes.erase(each);
                }
            }
            Process::wait(running, std::chrono::milliseconds(20));
        }
        for (const auto& each : nodes) {
            each.second.running->terminate();
        }
        const auto deadline = steadyNow() + std::chrono::seconds(2);
        for (auto& each : nodes) {
            each.second.endsBefore(deadline);
        }
    }

    LocalClusterPlan m_plan;
    std::optional<PortRange> m_ports; ///< reserved while the nodes may run
    std::mutex m_mutex;
    Orders m_orders; ///< node names, each with true to start or false to kill the node
    std::jthread m_thread;
};

/// Returns the supervisor of the cluster's directory. Sessions share one supervisor per directory:
/// a second supervisor could not start nodes that are already running, and those nodes would die
/// with the first. If `ports` is set, the cluster was just created and gets a new supervisor.
std::shared_ptr<LocalCluster> supervisorOf(const LocalClusterPlan& plan,
                                           std::optional<PortRange> ports)
{
    static std::mutex mutex;
    static std::map<std::filesystem::path, std::weak_ptr<LocalCluster>> byDirectory;
    const std::lock_guard lock(mutex);
    std::error_code ignored;
    auto& known = byDirectory[std::filesystem::canonical(plan.directory, ignored)];
    auto supervisor = ports ? nullptr : known.lock();
    if (!supervisor) {
        supervisor = std::make_shared<LocalCluster>(plan, std::move(ports));
        known = supervisor;
    }
    return supervisor;
}

/// Returns the parameter `nodes` from a node's configuration file, or 0 if it is missing.
int nodesIn(const std::filesystem::path& configuration)
{
    const auto file = TomlFile::read(configuration);
    auto parameters = file ? file->root().table("parameters") : file.error();
    const auto word = parameters ? parameters->scalarText("nodes") : parameters.error();
    int nodes = 0;
    if (word && *word) {
        const auto& text = (*word)->value;
        std::from_chars(text.data(), text.data() + text.size(), nodes);
    }
    return nodes;
}

} // namespace

std::optional<LocalClusterPlan> localClusterIn(const std::filesystem::path& directory)
{
    const auto file = readClusterFile(directory / "operator" / "cluster.toml");
    if (!file) {
        return std::nullopt;
    }
    return LocalClusterPlan{{},
                            directory,
                            file->protocol,
                            nodesIn(directory / file->members.front().name / "node.toml")};
}

Result<ConnectPlan> startLocalCluster(const LocalClusterPlan& plan)
{
    const auto file = plan.directory / "operator" / "cluster.toml";
    std::error_code ignored;
    std::optional<PortRange> ports;
    if (!std::filesystem::exists(file, ignored)) {
        auto reserved = PortRange::reserve(plan.nodes == 0 ? 50 : plan.nodes);
        if (const auto done = reserved ? initialize(plan, *reserved) : reserved.error(); !done) {
            return done.error();
        }
        ports = std::move(*reserved);
    }
    auto connection = readConnectPlan(file);
    if (connection) {
        connection->supervisor = supervisorOf(plan, std::move(ports));
        for (const auto& entry : std::filesystem::directory_iterator(plan.directory, ignored)) {
            if (std::filesystem::exists(entry.path() / "node.toml", ignored)) {
                connection->supervisor->start(entry.path().filename());
            }
        }
    }
    return connection;
}

} // namespace lightcone::real::cluster

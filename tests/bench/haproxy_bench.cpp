// The requests a second of HAProxy before three backends that take no time, at 16 clients:
// directly, and through the proxies with the whole window attached. bench_haproxy [SECONDS
// [ROUNDS]]; the two take turns.

#include "engine/core/output_file.h"
#include "engine/real/systems/haproxy/parts.h"
#include "engine/real/systems/proxy/processes.h"
#include "engine/real/systems/source/real_systems.h"
#include "views/window/main_window.h"

#include <QApplication>
#include <QTemporaryDir>
#include <QTimer>

#include <fmt/format.h>
#include <list>

namespace {

using namespace lightcone;
using namespace std::chrono_literals;

constexpr std::uint32_t clients = 16;
constexpr Duration warmUp = 1s;

scenario::parser::Scenario scenarioOf(Duration time)
{
    return scenario::parser::parseScenario(
               fmt::format(
                   "cluster haproxy backends=3 serviceTime=0ms concurrency={0} clients={0}\n"
                   "load rate=max keys=1000\nrun {1}\nstop\n",
                   clients, toScenarioText(warmUp + time)))
        .value();
}

/// Runs a backend that takes no time, and records nothing.
class BareHost final : public real::systems::ServiceHost
{
public:
    BareHost(real::systems::IoLoop& loop, const real::systems::ClusterLayout& layout, NodeId id)
        : m_loop(loop)
        , m_layout(layout)
        , m_id(id)
        , m_backend(real::systems::haproxy::makeBackend(*this).value())
    {
    }

    real::systems::IoLoop& loop() override { return m_loop; }
    [[nodiscard]] const real::systems::ClusterLayout& layout() const override { return m_layout; }
    [[nodiscard]] const real::systems::MemberSite& site() const override
    {
        return m_layout.siteOf(m_id);
    }
    std::any& shared() override { return m_database; }
    std::uint16_t portTo(NodeId) override { return 0; }
    void scheduleStep(Duration, std::function<void()> step) override
    {
        m_loop.post(std::move(step));
    }
    void recordState() override { }
    void recordWrite(node::PayloadPtr, node::Sync) override { }
    [[nodiscard]] RequestId request() const override { return {}; }
    void recordNoResponse(RequestId, NodeId) override { }
    void log(std::string_view) override { }

private:
    real::systems::IoLoop& m_loop;
    const real::systems::ClusterLayout& m_layout;
    NodeId m_id;
    std::any m_database;
    std::unique_ptr<real::systems::Service> m_backend;
};

/// The same configuration, backends and clients, but HAProxy dials the backends themselves.
double directly(Duration time)
{
    const auto plan = real::systems::planOf(scenarioOf(time)).value();
    const auto places = real::systems::Processes::prepare(*plan, {0, 0, 0, 0}).value();
    auto layout = places->layout();
    real::systems::IoLoop loop;
    std::list<BareHost> backends;
    for (auto& site : layout.sites) {
        site.proxyPort = site.peerPort;
        if (places->isService(site.member.id)) {
            backends.emplace_back(loop, layout, site.member.id);
        }
    }
    const auto balancer = real::systems::haproxy::balancerId;
    for (const auto& [name, content] : plan->system->launchSpec(layout, balancer).files) {
        writeFile(layout.siteOf(balancer).folder / name, content).value();
    }
    places->start(balancer).value();

    const auto request =
        node::makePayloadOf<real::systems::haproxy::Request>(real::systems::haproxy::Fetch{"k1"});
    std::vector<std::unique_ptr<real::systems::Client>> callers;
    std::uint64_t done = 0;
    auto begin = Instant(1min);
    std::function<void(std::size_t)> ask = [&](std::size_t i) {
        callers[i]->sendRequest(*request, 5s, [&, i](node::Answer answer, const node::PayloadPtr&) {
            if (answer == node::Answer::Done) {
                begin = std::min(begin, loop.now() + warmUp);
                done += loop.now() >= begin ? 1U : 0U;
            }
            ask(i);
        });
    };
    for (std::uint32_t i = 0; i < clients; ++i) {
        callers.push_back(plan->system->clientAt(loop, layout, balancer));
        callers.back()->setNextRequestId({clientId(i + 1), 1});
        ask(i);
    }
    session::ProgramOutput output;
    for (Instant read{}; loop.now() < begin + time;) {
        loop.runOnce(10ms);
        if (loop.now() > read + 100ms) {
            read = loop.now();
            places->collectExits(read, output);
        }
    }
    return static_cast<double>(done) / std::chrono::duration<double>(time).count();
}

double watched(common::run::RunView& run, Duration time)
{
    run.open(real::systems::startSystem(real::systems::planSystem(scenarioOf(time)).value()));
    QEventLoop events;
    QTimer look;
    QObject::connect(&look, &QTimer::timeout, [&] {
        if (run.snapshot().finished) {
            events.quit();
        }
    });
    look.start(20);
    events.exec();
    std::uint64_t done = 0;
    auto begin = Instant::max();
    trace::forEach(*run.trace(), EventId(1), EventId(run.eventCount()),
                   [&](EventId, const trace::Event& event) {
                       if (event.kind == trace::Kind::Reply
                           && static_cast<node::Answer>(event.detail) == node::Answer::Done) {
                           begin = std::min(begin, event.at + warmUp);
                           done += event.at >= begin ? 1U : 0U;
                       }
                   });
    return static_cast<double>(done) / std::chrono::duration<double>(run.now() - begin).count();
}

} // namespace

int main(int argc, char** argv)
{
    QApplication application(argc, argv);
    const auto words = QApplication::arguments();
    const std::chrono::seconds time(words.value(1, "5").toInt());
    if (const auto plan = real::systems::planSystem(scenarioOf(time)); !plan) {
        fmt::print(stderr, "{}\n", plan.error().message);
        return 2;
    }
    for (int round = 0; round < words.value(2, "3").toInt(); ++round) {
        const auto direct = directly(time);
        const QTemporaryDir folder;
        common::theme::Theme theme;
        theme.applyTo(application);
        common::run::RunView run;
        common::run::PlaybackController transport(run.cursor(), run);
        window::Settings settings(folder.filePath("settings.ini"));
        window::Services services;
        services.lessonGroups = [](const QString&) {
            return std::vector<panels::library::LessonGroup>();
        };
        window::MainWindow window({theme, run.cursor(), run, transport, settings, services});
        window.show();
        QApplication::processEvents();
        const auto ours = watched(run, time);
        fmt::print(
            "{:.0f} requests/s directly, {:.0f} through the proxies and the window: {:.0f} %\n",
            direct, ours, 100 * ours / direct);
    }
    return 0;
}

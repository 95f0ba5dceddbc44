// The puts a second of a real system at 16 clients: directly, and through the proxies with the
// whole window attached. bench_systems [SECONDS [ROUNDS ["postgres synchronous=1"]]]; the two take
// turns.

#include "engine/real/systems/source/real_systems.h"
#include "tests/engine/real/systems/direct_cluster.h"
#include "views/window/main_window.h"

#include <QApplication>
#include <QTemporaryDir>
#include <QTimer>

#include <fmt/format.h>

namespace {

using namespace lightcone;
using namespace std::chrono_literals;
namespace systems = real::systems;

constexpr std::uint32_t clients = 16;
constexpr Duration warmUp = 2s;

/// The words after `cluster`.
std::string clusterWords()
{
    return QApplication::arguments().value(3, "etcd nodes=3").toStdString();
}

scenario::parser::Scenario scenarioOf(Duration time)
{
    return scenario::parser::parseScenario(
               fmt::format("cluster {} clients={}\nload rate=max mix=put keys=1000\nrun {}\nstop\n",
                           clusterWords(), clients, toScenarioText(warmUp + time)))
        .value();
}

/// The same commands and the same client, but the members dial each other.
double directly(Duration time)
{
    const auto plan = real::systems::planOf(scenarioOf(time)).value();
    real::systems::DirectCluster cluster(plan);
    auto& loop = cluster.loop;
    const auto servers = cluster.awaitServers();
    const auto& line =
        std::get<scenario::parser::Act>(plan->bound->scenario.lines.front().statement);
    const auto workload =
        std::get<sim::Load>(real::systems::actionOf(line, *plan).value()).workload;
    std::vector<std::unique_ptr<real::systems::Client>> callers;
    std::vector<node::PayloadPtr> requests(clients);
    std::uint64_t number = 0;
    std::uint64_t done = 0;
    auto begin = loop.now() + 1min;
    std::function<void(std::size_t)> ask = [&](std::size_t i) {
        requests[i] = workload->body(number++);
        callers[i]->sendRequest(*requests[i], 5s,
                                [&, i](node::Answer answer, const node::PayloadPtr&) {
                                    if (answer == node::Answer::Done) {
                                        begin = std::min(begin, loop.now() + warmUp);
                                        done += loop.now() >= begin ? 1U : 0U;
                                    }
                                    ask(i);
                                });
    };
    for (std::size_t i = 0; i < clients; ++i) {
        callers.push_back(
            plan->system->clientAt(loop, cluster.layout, servers.at(i % servers.size())));
        ask(i);
    }
    while (loop.now() < begin + time) {
        cluster.turn();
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
    const std::chrono::seconds time(words.value(1, "10").toInt());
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
        fmt::print("{:.0f} puts/s directly, {:.0f} through the proxies and the window: {:.0f} %\n",
                   direct, ours, 100 * ours / direct);
    }
    return 0;
}

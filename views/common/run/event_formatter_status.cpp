#include "views/common/run/event_formatter.h"
#include "views/common/theme/text.h"

#include <algorithm>

namespace lightcone::common::run {

QString EventFormatter::statusText(const session::Snapshot& snapshot)
{
    using Is = session::Status::Kind;
    const auto& status = snapshot.status;
    const auto nodes = static_cast<int>(snapshot.nodes.size());
    const auto connected = std::ranges::count(snapshot.nodes, session::LiveNode::State::Connected,
                                              &session::LiveNode::state);
    const auto factor = snapshot.pace.factor;
    switch (status.kind) {
    case Is::Ready:
        return tr("Ready");
    case Is::Paused:
        return tr("Paused");
    case Is::PausedWhileRecording:
        return tr("Paused: events are still recorded");
    case Is::Manual:
        return tr("Manual stepping: pick the next event");
    case Is::Running:
        return tr("Running");
    case Is::RunningAtPace:
        return tr("Running at %1 speed")
            .arg(factor >= 1 ? QStringLiteral("×%1").arg(factor, 0, 'g', 4)
                             : QStringLiteral("×1/%1").arg(1 / factor, 0, 'g', 4));
    case Is::RunningUnbounded:
        return tr("Running as fast as possible");
    case Is::RunningOnNodes:
        return tr("Running: %1 of %n nodes connected", nullptr, nodes).arg(connected);
    case Is::Following:
        if (const auto& following = snapshot.following;
            following.kind == session::FollowStatus::Kind::Steps
            && following.lag > Duration::zero()) {
            return tr("%2 s behind: %1 of %n nodes connected", nullptr, nodes)
                .arg(connected)
                .arg(following.lag / std::chrono::seconds(1));
        }
        return tr("Live: %1 of %n nodes connected", nullptr, nodes).arg(connected);
    case Is::Replaying:
        return tr("Replaying the run: %1 %").arg(status.percent);
    case Is::Stopped:
        return tr("Stopped: %1").arg(q(status.detail));
    case Is::NothingLeft:
        return tr("No further events are possible");
    case Is::WaitingForAnswer:
        return tr("Waiting for an answer");
    case Is::WaitingForReader:
        return tr("Waiting for you to continue");
    case Is::WaitingForInit:
        return tr("Waiting for the nodes to respond to init");
    case Is::WaitingForAgreement:
        return tr("Waiting for the nodes to agree");
    case Is::Over:
        return tr("Scenario finished");
    case Is::OverWithFailure:
        return tr("Scenario finished: a check failed");
    case Is::Passed:
        return tr("Passed");
    case Is::Failed:
        return tr("Failed");
    case Is::FailedAfterReplay:
        return tr("Failed, but the nodes responded differently during replay");
    case Is::EndedEarly:
        return tr("The run ended early");
    case Is::Recorded:
        return status.detail.empty() ? tr("Trace")
                                     : tr("Incomplete trace: %1").arg(q(status.detail));
    }
    return {};
}

} // namespace lightcone::common::run

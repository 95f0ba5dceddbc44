#include "views/common/run/wording.h"
#include "views/common/theme/text.h"

#include <algorithm>

namespace lightcone::common::run {

QString Wording::status(const session::Snapshot& snapshot)
{
    using Is = session::Status::Kind;
    const auto& status = snapshot.status;
    const auto withNodes = [&](const QString& sentence) {
        return sentence
            .arg(std::ranges::count(snapshot.nodes, session::LiveNode::State::Connected,
                                    &session::LiveNode::state))
            .arg(snapshot.nodes.size());
    };
    const auto factor = snapshot.pace.factor;
    switch (status.kind) {
    case Is::Ready:
        return tr("Ready");
    case Is::Paused:
        return tr("Paused");
    case Is::PausedWhileRecording:
        return tr("Paused: events are still recorded");
    case Is::ByHand:
        return tr("By hand: pick the next event");
    case Is::Running:
        return tr("Running");
    case Is::RunningAtPace:
        return tr("Running at %1 speed")
            .arg(factor >= 1 ? QStringLiteral("×%1").arg(factor, 0, 'g', 4)
                             : QStringLiteral("×1/%1").arg(1 / factor, 0, 'g', 4));
    case Is::RunningUnbounded:
        return tr("Running as fast as possible");
    case Is::RunningOnNodes:
        return withNodes(tr("Running: %1 of %2 nodes connected"));
    case Is::Following:
        if (const auto& following = snapshot.following;
            following.kind == session::Following::Kind::Steps
            && following.behind > Duration::zero()) {
            return withNodes(tr("%3 s behind: %1 of %2 nodes connected"))
                .arg(following.behind / std::chrono::seconds(1));
        }
        return withNodes(tr("Live: %1 of %2 nodes connected"));
    case Is::Repeating:
        return tr("Repeating the run: %1 %").arg(status.percent);
    case Is::Stopped:
        return tr("Stopped: %1").arg(q(status.detail));
    case Is::NothingLeft:
        return tr("No further events are possible");
    case Is::WaitingForAnswer:
        return tr("Waiting for an answer");
    case Is::WaitingForReader:
        return tr("Waiting for you");
    case Is::WaitingForInit:
        return tr("Waiting for the nodes to answer init");
    case Is::WaitingForAgreement:
        return tr("Waiting for the nodes to agree");
    case Is::Over:
        return tr("The scenario is over");
    case Is::OverWithFailure:
        return tr("The scenario is over: something failed");
    case Is::JudgedGood:
        return tr("Judged good");
    case Is::JudgedBad:
        return tr("Judged not good");
    case Is::JudgedBadAfterRepeating:
        return tr("Not good, but the repeated nodes had answered differently");
    case Is::EndedEarly:
        return tr("The run has ended early");
    case Is::Recorded:
        return status.detail.empty() ? tr("Recorded run")
                                     : tr("Recorded run, incomplete: %1").arg(q(status.detail));
    }
    return {};
}

} // namespace lightcone::common::run

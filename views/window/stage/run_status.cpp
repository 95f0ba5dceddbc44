#include "views/window/stage/run_status.h"

#include "engine/modules/modules.h"
#include "engine/trace/capabilities.h"
#include "views/common/run/event_formatter.h"
#include "views/common/theme/text.h"
#include "views/pages/lesson/style_property.h"
#include "views/window/parts/eliding_label.h"
#include "views/window/parts/module_watch.h"
#include "views/window/parts/request_outcome_label.h"
#include "views/window/stage/injected_faults_button.h"

#include <QBoxLayout>
#include <QLabel>
#include <QLocale>

#include <algorithm>

namespace lightcone::window {

using common::run::EventFormatter;

namespace {

/// Returns a text on the limits of following real nodes, or an empty string if there are none.
QString limitsOfFollowing(const session::FollowStatus& following)
{
    using Kind = session::FollowStatus::Kind;
    const auto size = [](std::uint64_t bytes) {
        return QLocale().formattedDataSize(static_cast<qint64>(bytes), 0,
                                           QLocale::DataSizeSIFormat);
    };
    if (following.kind == Kind::PollsOnly) {
        return following.bytes == 0 ? RunStatus::tr("A node's steps cannot be replayed. Showing "
                                                    "status only, without messages or checks")
                                    : RunStatus::tr("Node state is %1, over the %2 limit. Showing "
                                                    "status only, without messages or checks")
                                          .arg(size(following.bytes), size(following.maxBytes));
    }
    if (following.kind == Kind::PollsFirst) {
        return following.lag == Duration::zero()
            ? RunStatus::tr("Showing node status. Messages and checks are loading")
            : RunStatus::tr("Showing node status. Messages and checks are %1 s behind")
                  .arg(following.lag / std::chrono::seconds(1));
    }
    return following.bytes == 0
        ? QString()
        : RunStatus::tr("Faults act on the real nodes. Their states are large: only the first keys "
                        "and the newest log entries are drawn");
}

/// Returns true if the bar's buttons already show this status.
bool isShownByTransport(session::Status::Kind status)
{
    using enum session::Status::Kind;
    return status == Ready || status == Paused || status == Manual || status == Running
        || status == RunningAtPace || status == RunningUnbounded;
}

} // namespace

RunStatus::RunStatus(const WindowContext& shared, QWidget* parent)
    : QWidget(parent)
    , m_shared(shared)
    , m_activity(new ElidingLabel(this, 2))
    , m_outcome(new RequestOutcomeLabel(shared.theme, shared.run, this))
    , m_origin(new ElidingLabel(this, 2))
    , m_missing(new ElidingLabel(this))
    , m_injected(new InjectedFaultsButton(shared.run, this))
{
    m_activity->setObjectName(QStringLiteral("activity"));
    m_missing->setObjectName(QStringLiteral("missing"));
    for (auto* label : std::initializer_list<QLabel*>{m_activity, m_outcome, m_origin, m_missing}) {
        label->setProperty("kind", "small");
    }
    // A request's outcome takes the second line of the activity.
    auto* twoLines = new QWidget(this);
    auto* lines = new QVBoxLayout(twoLines);
    lines->setContentsMargins(0, 0, 0, 0);
    lines->setSpacing(0);
    lines->addWidget(m_activity);
    lines->addWidget(m_outcome);
    twoLines->setFixedHeight(m_activity->sizeHint().height());

    using common::theme::Space;
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(Space::wide, 0, Space::wide, Space::tight);
    rows->setSpacing(1);
    rows->addWidget(twoLines);
    rows->addWidget(m_origin);
    rows->addWidget(m_missing);
    rows->addWidget(m_injected, 0, Qt::AlignLeft);

    connect(&shared.playback, &common::run::PlaybackController::changed, this, &RunStatus::refresh);
    connect(&shared.cursor, &common::theme::Cursor::changed, this, &RunStatus::refresh);
    refresh();
    showModules();
}

void RunStatus::setOpening(bool opening)
{
    m_opening = opening;
    refresh();
}

void RunStatus::trackRequest(const QString& request)
{
    m_outcome->trackRequest(request, m_shared.cursor.event());
}

void RunStatus::showModules()
{
    const auto missing = static_cast<int>(modules::unbuiltModules().size());
    m_missing->setText(tr("Modules not built yet: %1").arg(missing));
    m_missing->setToolTip(plainTooltip(ModuleWatch::missingText()));
    m_missing->setHidden(missing == 0);
}

void RunStatus::refresh()
{
    const auto& run = m_shared.run;
    const bool open = run.isOpen() && run.trace();
    showActivity();
    if (auto policy = m_injected->sizePolicy();
        policy.retainSizeWhenHidden() != run.showsRealNodes()) {
        policy.setRetainSizeWhenHidden(run.showsRealNodes());
        m_injected->setSizePolicy(policy);
    }
    // A plain simulation needs no label for its origin. Real nodes need the warning that faults are
    // real, and their simulated forks need the note that faults are not.
    m_origin->setVisible(
        open && (run.showsRealNodes() || (run.abilities().grow && !run.abilities().repeat)));
    m_origin->setText(open ? originText() : QString());
    setToolTip(m_origin->text());
}

void RunStatus::showActivity()
{
    const auto& run = m_shared.run;
    const auto& snapshot = run.snapshot();
    const bool playing = m_shared.playback.isPlaying();
    const bool isBehind = snapshot.following.lag > Duration::zero();
    const bool reachesNone = run.showsRealNodes()
        && !std::ranges::contains(snapshot.nodes, session::LiveNode::State::Connected,
                                  &session::LiveNode::state);
    const bool missesOne = run.showsRealNodes()
        && std::ranges::contains(snapshot.nodes, session::LiveNode::State::Silent,
                                 &session::LiveNode::state);
    const auto alarms =
        std::ranges::count(snapshot.symptoms, trace::Symptom::Level::Alarm, &trace::Symptom::level);
    const auto statusText = EventFormatter::statusText(snapshot);
    const bool replays = playing && !snapshot.running;
    const bool barSaysAll = !run.showsRealNodes() && alarms == 0
        && (replays || isShownByTransport(snapshot.status.kind));
    m_activity->setText(m_opening                           ? tr("Opening…")
                            : !run.isOpen() || !run.trace() ? tr("No run is open")
                            : snapshot.question && !replays ? tr("Waiting for your answer")
                            : barSaysAll                    ? QString()
                            : replays                       ? tr("Replaying recorded events")
                            : alarms > 0 ? tr("%1 · alarms: %2").arg(statusText).arg(alarms)
                                         : statusText);
    pages::lesson::setStyleProperty(
        *m_activity, "tone",
        QString::fromLatin1(alarms > 0 || (playing && reachesNone) ? "bad"
                                : playing && !isBehind && !missesOne && snapshot.symptoms.empty()
                                ? "good"
                                : "text"));
}

/// Returns a text that tells the user whether injected faults affect real nodes.
QString RunStatus::originText() const
{
    const auto& run = m_shared.run;
    const auto& about = run.trace()->about();
    if (auto limits = limitsOfFollowing(run.snapshot().following); !limits.isEmpty()) {
        return limits;
    }
    if (run.showsRealNodes() && trace::capabilitiesOf(about).readsLines) {
        return tr("Following logs: later lines can change what is inferred");
    }
    if (run.showsRealNodes()) {
        const bool takesFaults = std::ranges::any_of(
            run.snapshot().nodes, [](const auto& node) { return node.whyNoFaults.empty(); });
        return !trace::capabilitiesOf(about).seesRequests
            ? tr("Live: Lightcone only reads the members' status")
            : takesFaults || run.snapshot().nodes.empty()
            ? tr("Live: faults act on the real nodes")
            : tr("Live: no node accepts injected faults");
    }
    if (run.abilities().endProcesses) {
        return tr("Requests and faults come from seed %1").arg(about.seed);
    }
    if (trace::capabilitiesOf(about).readsLines) {
        return tr("Imported from logs: nothing is running");
    }
    if (run.isRecorded()) {
        return tr("Trace: nothing is running");
    }
    return !run.abilities().repeat ? tr("Simulation: the real nodes are not affected")
                                   : tr("Every run replays exactly from seed %1").arg(about.seed);
}

} // namespace lightcone::window

#include "views/common/run/local_time.h"

#include "engine/render/timeline/guesses.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/logged.h"
#include "engine/trace/time_of_day.h"
#include "views/common/run/event_formatter.h"

#include <QDateTime>

namespace lightcone::common::run {

QString localTime(const trace::Trace& trace, Instant at)
{
    const auto time = trace::timeOfDay(trace::startTimeOf(trace), at);
    if (!time) {
        return {};
    }
    return QDateTime::fromMSecsSinceEpoch(time->time_since_epoch() / std::chrono::milliseconds(1))
        .toString(QStringLiteral("HH:mm:ss.zzz"));
}

QString runTimeText(const trace::Trace& trace, Instant at)
{
    return trace::capabilitiesOf(trace.about()).seesTimes
        ? EventFormatter::instantText(at)
        : EventFormatter::tr("step %1").arg(EventFormatter::countText(render::stepAt(at)));
}

QString runAndLocalTimeText(const trace::Trace& trace, Instant at)
{
    const auto local = localTime(trace, at);
    return local.isEmpty() ? runTimeText(trace, at)
                           : EventFormatter::instantText(at) + QStringLiteral(" · ") + local;
}

} // namespace lightcone::common::run

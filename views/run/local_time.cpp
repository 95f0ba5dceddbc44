#include "views/run/local_time.h"

#include "engine/trace/time_of_day.h"
#include "views/run/wording.h"

#include <QDateTime>

namespace lightcone::run {

QString localTime(const trace::Trace& trace, Instant at)
{
    const auto time = trace::timeOfDay(trace::beginningOf(trace), at);
    if (!time) {
        return {};
    }
    return QDateTime::fromMSecsSinceEpoch(time->time_since_epoch() / std::chrono::milliseconds(1))
        .toString(QStringLiteral("HH:mm:ss.zzz"));
}

QString bothTimes(const trace::Trace& trace, Instant at)
{
    const auto local = localTime(trace, at);
    return local.isEmpty() ? Wording::at(at) : Wording::at(at) + QStringLiteral(" · ") + local;
}

} // namespace lightcone::run

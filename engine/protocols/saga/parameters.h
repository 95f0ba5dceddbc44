#pragma once

#include "engine/core/error.h"
#include "engine/core/time.h"

#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>

#include <chrono>
#include <cstdint>
#include <string>

namespace lightcone::protocols::saga {

/// Who decides what happens next (Microservices Patterns §4.2).
enum class Mode : std::uint8_t {
    Orchestrated, ///< an orchestrator tells the services what to do, and keeps the saga log
    Choreographed, ///< each service reacts to the events of the previous or the next service
};
BOOST_DESCRIBE_ENUM(Mode, Orchestrated, Choreographed)

/// The bugs that can be injected. Each of them is a mistake that people really make with sagas.
enum class Mistake : std::uint8_t {
    None,
    NoSagaLog,
    ForwardCompensation,
    NotIdempotent,
    CompensatesUnrun,
    NoTombstone,
    CompensatesAfterPivot,
    AnswersBeforeDurable,
    ReadsPastLocks,
};
BOOST_DESCRIBE_ENUM(Mistake, None, NoSagaLog, ForwardCompensation, NotIdempotent, CompensatesUnrun,
                    NoTombstone, CompensatesAfterPivot, AnswersBeforeDurable, ReadsPastLocks)

/// Returns a script that books a trip: two reservations, the payment as the pivot, and a final
/// message.
std::string defaultScript(std::int64_t trips = 50);

struct Parameters
{
    Mode mode = Mode::Orchestrated;
    std::string script = defaultScript();
    Duration timeout = std::chrono::milliseconds(100);
    std::uint32_t retries = 2;
    Duration backOff = std::chrono::milliseconds(20);
    Duration mostBackOff = std::chrono::milliseconds(320);
    bool semanticLock = false;
    bool commutative = false;
    bool reread = false;
    bool versionFile = false;
    Mistake mistake = Mistake::None;
};
BOOST_DESCRIBE_STRUCT(Parameters, (),
                      (mode, script, timeout, retries, backOff, mostBackOff, semanticLock,
                       commutative, reread, versionFile, mistake))

/// Fails with a one-sentence error about the first parameter that is out of range. An error in the
/// script includes the column.
Result<void> validate(const Parameters&);

} // namespace lightcone::protocols::saga

#pragma once

#include "engine/real/programs/source/programs.h"

#include <string>
#include <utility>

namespace lightcone::real::programs {

/// Returns the sizes and modification times of the files that make up a program: the program's
/// file, the files that its arguments name, and the sources beside a script or in a folder that an
/// argument names. The result is empty while the program's file is missing.
std::string programFingerprint(const ProgramPlan&);

/// Detects that a program has changed. Pass it the programFingerprint() a few times a second.
class ProgramChangeDetector
{
public:
    explicit ProgramChangeDetector(std::string stamp = {})
        : m_known(stamp)
        , m_newest(std::move(stamp))
    {
    }

    /// Returns true once for each change, as soon as two fingerprints in a row are equal. Until
    /// then, a compiler may still be writing.
    bool changed(const std::string& stamp)
    {
        const bool rests = stamp == m_newest;
        m_newest = stamp;
        if (!rests || stamp.empty() || stamp == m_known) {
            return false;
        }
        m_known = stamp;
        return true;
    }

private:
    std::string m_known;
    std::string m_newest;
};

} // namespace lightcone::real::programs

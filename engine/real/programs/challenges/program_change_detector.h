#pragma once

#include "engine/real/programs/source/programs.h"

#include <string>
#include <utility>

namespace lightcone::real::programs {

/// The sizes and times of the files that make up a program: its own file, the files that its
/// arguments name, and the sources beside a script or in a folder that an argument names. Empty
/// while the program's file is missing.
std::string programFingerprint(const ProgramPlan&);

/// Tells when a program has changed. Give it the program's stamp a few times a second.
class ProgramChangeDetector
{
public:
    explicit ProgramChangeDetector(std::string stamp = {})
        : m_known(stamp)
        , m_newest(std::move(stamp))
    {
    }

    /// True once for each change, when two stamps in a row are the same: a compiler may be writing.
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

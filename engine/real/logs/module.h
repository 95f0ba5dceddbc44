#pragma once

#include "engine/real/logs/import.h"
#include "engine/real/logs/readers/follow_plan.h"

namespace lightcone::importing {

/// The functions that read other people's files, for a program that loads them with
/// modules::load(). Any thread may call them. import.h, input/input.h and text/mapping.h describe
/// them.
struct Module
{
    static constexpr const char* name = "logs";

    decltype(&importing::readInputs) readInputs; ///< files and folders
    decltype(&importing::inputOf) inputOf; ///< pasted text
    decltype(&importing::recognise) recognise;
    decltype(&importing::importRuns) importRuns;

    decltype(&importing::presets) presets;
    decltype(&importing::meanings) meanings;
    decltype(&importing::proposeMapping) proposeMapping;
    decltype(&importing::samples) samples;
    decltype(&importing::markWord) markWord;
    decltype(&importing::preview) preview;

    decltype(&importing::parseMapping) parseMapping;
    decltype(&importing::mappingText) mappingText;
    decltype(&importing::readMapping) readMapping;
    decltype(&importing::writeMapping) writeMapping;

    decltype(&importing::parseFollowPlan) parseFollowPlan;
    decltype(&importing::readFollowPlan) readFollowPlan;
    decltype(&importing::followLogs) followLogs;
};

} // namespace lightcone::importing

#pragma once

#include "engine/real/logs/import.h"
#include "engine/real/logs/readers/follow_plan.h"

namespace lightcone::real::logs {

/// The functions that import logs, histories and traces of other tools, for a program that loads
/// this module with modules::load(). Any thread may call them. They are documented in import.h,
/// input/input.h and text/mapping.h.
struct Module
{
    static constexpr const char* name = "logs";

    decltype(&logs::readInputs) readInputs; ///< files and folders
    decltype(&logs::makeInput) makeInput; ///< pasted text
    decltype(&logs::recognise) recognise;
    decltype(&logs::importRuns) importRuns;

    decltype(&logs::presets) presets;
    decltype(&logs::meanings) meanings;
    decltype(&logs::proposeMapping) proposeMapping;
    decltype(&logs::sampleLines) sampleLines;
    decltype(&logs::assignWordMeaning) assignWordMeaning;
    decltype(&logs::preview) preview;

    decltype(&logs::parseMapping) parseMapping;
    decltype(&logs::mappingText) mappingText;
    decltype(&logs::readMapping) readMapping;
    decltype(&logs::writeMapping) writeMapping;

    decltype(&logs::parseFollowPlan) parseFollowPlan;
    decltype(&logs::readFollowPlan) readFollowPlan;
    decltype(&logs::followLogs) followLogs;
};

} // namespace lightcone::real::logs

#pragma once

#include "engine/hosting/source/programs.h"

namespace lightcone::hosting {

/// The functions for hosted programs, for a program that loads them with modules::load().
struct Module
{
    static constexpr const char* name = "hosting";

    decltype(&session::workloadCards) workloadCards;
    decltype(&session::planPrograms) planPrograms;
    decltype(&session::startPrograms) startPrograms;
};

} // namespace lightcone::hosting

[assembly: CiTier]
